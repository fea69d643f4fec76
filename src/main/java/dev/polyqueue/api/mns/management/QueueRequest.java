package dev.polyqueue.api.mns.management;

import jakarta.validation.constraints.NotNull;

/** A request for one queue. */
record QueueRequest(@NotNull String queueName) {}
