package dev.polyqueue.engine.message;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A deletion or a change of visibility.
 *
 * @param timeoutMillis the new visibility timeout, or null to delete
 * @param now the time of the queue's account, in epoch milliseconds
 */
public record Settlement(
        Receipt receipt, ReceiptRule rule, @Nullable Long timeoutMillis, long now) {

    public boolean deletes() {
        return timeoutMillis == null;
    }

    /**
     * Until when a change of visibility hides the delivery. With {@link ReceiptRule#LATEST}, a delivery that becomes visible at once
     * returns to its original position in the queue (OCI contract 3.3). With {@link ReceiptRule#needsInFlight}, the result always differs
     * from the time in the receipt, because the change must invalidate the receipt.
     */
    public long hiddenUntil() {
        long until = now + Objects.requireNonNull(timeoutMillis);
        if (until == now && rule == ReceiptRule.LATEST) {
            return Math.min(receipt.sentAt(), now); // a test may have set the clock back since
        }
        return until == receipt.visibleAt() && rule.needsInFlight() ? until + 1 : until;
    }
}
