package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.PackedAttempts;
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
 * @param end see {@code VisibilityChange}
 * @param now the time of the queue's account, in epoch milliseconds
 */
public record Settlement(
        Receipt receipt,
        ReceiptRule rule,
        @Nullable Long timeoutMillis,
        boolean takesBackReceive,
        boolean keepsPosition,
        End end,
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

    /** What a visibility change writes into the message's current attempt, see {@code MessageSql}. */
    public byte[] attemptChange(long hiddenUntil) {
        return PackedAttempts.change(hiddenUntil, end, now);
    }

    /** Whether it shows that a consumer has worked on the message until now, as a release does not. */
    public boolean canBeLate() {
        return receipt.receiveCount() > 0 && (deletes() || end == End.TIMEOUT_CHANGED);
    }

    /** Whether the time in the receipt has passed. The consumer may have extended its timeout since. */
    public boolean isPastReceipt() {
        return receipt.visibleAt() <= now;
    }
}
