package dev.polyqueue.api.mns.queue;

/** A queue without its attributes. */
record QueueSummary(String queueURL, String queueName) implements ListedQueue {}
