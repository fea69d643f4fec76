package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A deletion or a visibility change.
 *
 * @param timeoutMillis the new visibility timeout, or null to delete
 * @param takesBackReceive see {@code VisibilityChange.takeBack}
 * @param keepsPosition whether a timeout of 0 returns the message to its original position (OCI contract 3.3)
 * @param now the time of the queue's account, in epoch milliseconds
 */
public record Settlement(
        Receipt receipt,
        ReceiptRule rule,
        @Nullable Long timeoutMillis,
        boolean takesBackReceive,
        boolean keepsPosition,
        long now) {

    public boolean deletes() {
        return timeoutMillis == null;
    }

    /** Whether the receipt works only while the message is hidden. */
    public boolean needsInFlight() {
        return rule.needsInFlight() && !takesBackReceive;
    }

    /**
     * Returns the time until which a visibility change hides the message.
     *
     * <p>With {@link #needsInFlight}, the result always differs from the time in the receipt, because the
     * change must invalidate the receipt. A take-back does that with the receive count.
     */
    public long hiddenUntil() {
        long until = now + Objects.requireNonNull(timeoutMillis);
        if (until == now && keepsPosition) {
            return Math.min(receipt.sentAt(), now); // a test may have set the clock back since
        }
        return until == receipt.visibleAt() && needsInFlight() ? until + 1 : until;
    }

    /**
     * Whether a message's row proves that the consumer has outlasted its visibility timeout: the time in the receipt
     * has passed, and the message has been received again or is visible. A row that became visible before that time was
     * probably released.
     *
     * @param visibleAt the row's value before this settlement
     */
    public boolean isLate(long visibleAt, int receiveCount) {
        boolean hadTimeout =
                !takesBackReceive && receipt.receiveCount() > 0 && receipt.visibleAt() > receipt.receivedAt();
        return hadTimeout
                && receipt.visibleAt() <= now
                && (receiveCount == receipt.receiveCount()
                        ? receipt.visibleAt() <= visibleAt && visibleAt <= now
                        : receiveCount > receipt.receiveCount());
    }
}
