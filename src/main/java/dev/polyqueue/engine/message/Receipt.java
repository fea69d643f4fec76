package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The position of a message after a receive, or after a send with a delay. It contains the primary key of the row, so
 * deleting the message or changing its visibility needs no search.
 *
 * @param queueId the queue that it was received from
 * @param consumerGroupId the ID that the consumer group had at that time
 * @param visibleAt epoch milliseconds until which the receive hid it
 * @param id the message ID; on a FIFO queue, the sequence number
 * @param receiveCount the receive count including this receive; 0 for a delayed message
 * @param receivedAt epoch milliseconds
 * @param sentAt epoch milliseconds
 * @param messageGroup set on FIFO queues, else null
 */
public record Receipt(
        long queueId,
        int consumerGroupId,
        int bucket,
        long visibleAt,
        long id,
        int receiveCount,
        long receivedAt,
        long sentAt,
        @Nullable String messageGroup) {

    /** Whether this receive was the last one that the queue allows, so that the message is exhausted after it. */
    public boolean isLastReceive(Queue queue) {
        int limit =
                queue.consumerGroup(consumerGroupId).map(queue::maxReceiveCount).orElse(0);
        return limit > 0 && receiveCount >= limit;
    }

    /** The receipt of a message sent with a delay, valid until the delay ends. */
    public static Receipt ofDelayed(Queue queue, NewMessage message, SentMessage sent) {
        long sentAt = sent.visibleAt() - message.delayMillis();
        return new Receipt(
                queue.id(),
                queue.primary().id(),
                message.bucket(),
                sent.visibleAt(),
                queue.isFifo() ? sent.sequence() : sent.id(),
                0,
                sentAt,
                sentAt,
                message.messageGroup());
    }

    /** The receipt after a visibility change. */
    public Receipt hiddenUntil(long newVisibleAt) {
        return new Receipt(
                queueId, consumerGroupId, bucket, newVisibleAt, id, receiveCount, receivedAt, sentAt, messageGroup);
    }
}
