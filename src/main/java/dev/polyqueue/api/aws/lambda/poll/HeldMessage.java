package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message that a mapping has received, and has not deleted or given back yet. */
final class HeldMessage {

    private final String id;
    private final byte[] record;
    private final EventMemory.Reservation memory;
    private volatile Receipt receipt;
    private volatile boolean lost;
    private volatile boolean renewalInDoubt;

    /** @param record its part of the event */
    HeldMessage(String id, byte[] record, Receipt receipt, EventMemory.Reservation memory) {
        this.id = id;
        this.record = record;
        this.receipt = receipt;
        this.memory = memory;
    }

    static List<Receipt> receipts(List<HeldMessage> messages) {
        return messages.stream().map(HeldMessage::receipt).toList();
    }

    String id() {
        return id;
    }

    byte[] record() {
        return record;
    }

    EventMemory.Reservation memory() {
        return memory;
    }

    /** The receipt of the latest renewal, or else of the receive. */
    Receipt receipt() {
        return receipt;
    }

    /** Null in a standard queue. */
    @Nullable
    String messageGroup() {
        return receipt.messageGroup();
    }

    /** Whether this is the first receive of a standard queue's message. */
    boolean isNew() {
        return receipt.receiveCount() == 1 && messageGroup() == null;
    }

    /** Whether the mapping still hides it. If not, another consumer may have it. */
    boolean isHidden(long now) {
        return !lost && receipt.visibleAt() > now;
    }

    /** A renewal fails if the message is gone, or if the handler has changed its visibility. */
    void renewed(Settled result) {
        Receipt renewed = result.receipt();
        if (renewed == null) {
            lost = true;
        } else {
            receipt = renewed;
            renewalInDoubt = false;
        }
    }

    /** Records that a renewal has ended with an error. It may still have hidden the message for longer. */
    void doubtRenewal() {
        renewalInDoubt = true;
    }

    boolean isRenewalInDoubt() {
        return renewalInDoubt;
    }
}
