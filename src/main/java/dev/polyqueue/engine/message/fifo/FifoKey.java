package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Receipt;
import java.util.Objects;

/** The primary key of a message of a FIFO queue. */
public record FifoKey(int consumerGroupId, String messageGroup, long sequence) {

    static FifoKey of(Receipt receipt) {
        return new FifoKey(
                receipt.consumerGroupId(), Objects.requireNonNullElse(receipt.messageGroup(), ""), receipt.id());
    }
}
