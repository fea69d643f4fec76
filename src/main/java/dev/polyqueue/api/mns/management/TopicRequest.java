package dev.polyqueue.api.mns.management;

import jakarta.validation.constraints.NotNull;

/** A request for one topic. */
record TopicRequest(@NotNull String topicName) {}
