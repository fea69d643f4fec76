package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Receipt;
import java.util.Objects;

/** The primary key of a message of a FIFO queue. */
public record FifoKey(int groupId, String messageGroup, long sequence) {

    static FifoKey of(Receipt receipt) {
        return new FifoKey(receipt.groupId(), Objects.requireNonNullElse(receipt.messageGroup(), ""), receipt.id());
    }
}
