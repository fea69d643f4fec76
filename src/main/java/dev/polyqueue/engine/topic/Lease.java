package dev.polyqueue.engine.topic;

/**
 * Identifies a push and its current lease.
 *
 * @param until epoch milliseconds at which it is due again
 */
record Lease(long topicId, long publicationId, long subscriptionId, long until) {}
