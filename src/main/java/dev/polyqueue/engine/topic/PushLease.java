package dev.polyqueue.engine.topic;

/**
 * Identifies a push and its current lease.
 *
 * @param until when the lease expires and the push becomes due again, in epoch milliseconds
 */
record PushLease(long topicId, long publicationId, long subscriptionId, long until) {}
