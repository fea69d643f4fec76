package dev.polyqueue.engine.topic;

/** A subscription with pending pushes, and the earliest due time among them in epoch milliseconds. */
record Backlog(long topicId, long subscriptionId, long firstDueAt) {}
