package dev.polyqueue.engine.message;

import org.jspecify.annotations.Nullable;

/**
 * The result of deleting a delivery or changing its visibility.
 *
 * @param receipt the new receipt after a visibility change, else null
 * @param messageId the message's ID after a visibility change or a bulk action, else 0. A FIFO queue's receipt does not
 *     have it
 * @param late whether it came after its attempt's visibility timeout; false if it repeats a late one, or is for a
 *     dead letter
 */
public record Settled(Outcome outcome, @Nullable Receipt receipt, long messageId, boolean late) {

    public enum Outcome {
        /** Done as asked. */
        DONE,
        /** The message no longer exists: it was deleted, purged or has expired. */
        GONE,
        /** The message exists, but the {@link ReceiptRule} does not accept this receipt. */
        STALE
    }

    public static final Settled DONE = new Settled(Outcome.DONE, null, 0, false);
    public static final Settled GONE = new Settled(Outcome.GONE, null, 0, false);
    public static final Settled STALE = new Settled(Outcome.STALE, null, 0, false);

    public static Settled done(long messageId) {
        return new Settled(Outcome.DONE, null, messageId, false);
    }

    public static Settled moved(Receipt receipt) {
        return moved(receipt, receipt.id());
    }

    public static Settled moved(Receipt receipt, long messageId) {
        return new Settled(Outcome.DONE, receipt, messageId, false);
    }

    public Settled withLate(boolean isLate) {
        return isLate == late ? this : new Settled(outcome, receipt, messageId, isLate);
    }
}
