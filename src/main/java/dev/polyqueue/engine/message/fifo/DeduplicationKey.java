package dev.polyqueue.engine.message.fifo;

/**
 * Identifies a deduplication ID.
 *
 * @param scope the message group if deduplication IDs are unique within it, else empty
 */
record DeduplicationKey(long queueId, int consumerGroupId, String scope, String deduplicationId) {}
