package dev.polyqueue.engine.message.attempt;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.store.Settlement;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A fact to add to a message's attempts.
 *
 * @param hasMoved whether the address is that of a dead letter, and not the one in the receipt
 * @param change takes the attempts and {@code hasMoved}, and returns the new attempts, or nothing to leave them
 */
public record Amendment(
        MessageAddress address, boolean hasMoved, BiFunction<Attempts, Boolean, Optional<Attempts>> change) {

    /** @param forwarded the amendment for the dead-letter queue, if the message has moved there */
    public record Result(boolean recorded, @Nullable Amendment forwarded) {}

    /** Records a delete or an extension if it is late. */
    public static Amendment ifLate(Settlement settlement) {
        Receipt receipt = settlement.receipt();
        return new Amendment(
                MessageAddress.of(receipt),
                false,
                (attempts, hasMoved) -> attempts.withLate(receipt, hasMoved, settlement.deletes(), settlement.now()));
    }

    /** Records why a function failed. */
    public static Amendment failure(Receipt receipt, String error) {
        return new Amendment(
                MessageAddress.of(receipt),
                false,
                (attempts, hasMoved) -> attempts.withError(receipt, hasMoved, error));
    }

    /** The message group to lock first. Empty in a standard queue. */
    public Optional<MessageGroupKey> messageGroup() {
        return address.isFifo()
                ? Optional.of(new MessageGroupKey(address.queueId(), address.consumerGroupId(), address.messageGroup()))
                : Optional.empty();
    }
}
