package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Objects;

/** The primary key of a message of a FIFO queue. */
public record FifoKey(long queueId, int consumerGroupId, String messageGroup, long sequence) {

    public static FifoKey of(Queue queue, ConsumerGroup consumerGroup, String messageGroup, long sequence) {
        return new FifoKey(queue.id(), consumerGroup.id(), messageGroup, sequence);
    }

    static FifoKey of(Receipt receipt) {
        return new FifoKey(
                receipt.queueId(),
                receipt.consumerGroupId(),
                Objects.requireNonNullElse(receipt.messageGroup(), ""),
                receipt.id());
    }
}
