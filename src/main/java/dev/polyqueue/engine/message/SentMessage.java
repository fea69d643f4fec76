package dev.polyqueue.engine.message;

/**
 * The result of sending a message.
 *
 * @param id message ID; for a duplicate, that of the original message
 * @param sequence sequence number within the message group, increasing but not consecutive; 0 on a standard queue
 * @param duplicate whether the message was discarded because its deduplication ID had been used before
 * @param dropped whether it went to no consumer group because no enabled group selected it
 * @param sentAt epoch milliseconds; for a duplicate, when the original message was sent
 * @param visibleAt epoch milliseconds from which it can be received
 */
public record SentMessage(long id, long sequence, boolean duplicate, boolean dropped, long sentAt, long visibleAt) {}
