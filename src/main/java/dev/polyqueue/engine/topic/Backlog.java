package dev.polyqueue.engine.topic;

/** A subscription that has pushes, with the due time of the first one in epoch milliseconds. */
record Backlog(long topicId, long subscriptionId, long firstDueAt) {}
