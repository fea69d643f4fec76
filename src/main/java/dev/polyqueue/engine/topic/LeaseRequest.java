package dev.polyqueue.engine.topic;

/**
 * Which due pushes of a subscription to lease.
 *
 * @param limit at least 1
 * @param now the time of the topic's account, in epoch milliseconds
 * @param until when the lease ends
 */
record LeaseRequest(long topicId, long subscriptionId, int limit, long now, long until) {}
