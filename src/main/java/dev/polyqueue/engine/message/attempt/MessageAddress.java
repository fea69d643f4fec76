package dev.polyqueue.engine.message.attempt;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Receipt;
import java.util.Objects;

/**
 * Where a message of either kind of queue is, or was.
 *
 * @param messageGroup empty in a standard queue
 * @param id in a FIFO queue, the sequence number
 * @param bucket matters only in a standard queue, like {@code visibleAt}
 */
public record MessageAddress(
        long queueId, int consumerGroupId, String messageGroup, long id, int bucket, long visibleAt) {

    public static MessageAddress standard(long queueId, int consumerGroupId, int bucket, long visibleAt, long id) {
        return new MessageAddress(queueId, consumerGroupId, "", id, bucket, visibleAt);
    }

    public static MessageAddress fifo(long queueId, int consumerGroupId, String messageGroup, long sequence) {
        return new MessageAddress(queueId, consumerGroupId, messageGroup, sequence, Buckets.DEFAULT, 0);
    }

    static MessageAddress of(Receipt receipt) {
        return new MessageAddress(
                receipt.queueId(),
                receipt.consumerGroupId(),
                Objects.requireNonNullElse(receipt.messageGroup(), ""),
                receipt.id(),
                receipt.bucket(),
                receipt.visibleAt());
    }

    boolean isFifo() {
        return !messageGroup.isEmpty();
    }
}
