package dev.polyqueue.engine.message;

import org.jspecify.annotations.Nullable;

/**
 * The result of deleting a delivery or changing its visibility.
 *
 * @param receipt the new receipt after a visibility change, else null
 */
public record Settled(Outcome outcome, @Nullable Receipt receipt) {

    public enum Outcome {
        /** Done as asked. */
        DONE,
        /** The message no longer exists: it was deleted, purged or has expired. */
        GONE,
        /** The message exists, but the {@link ReceiptRule} does not accept this receipt. */
        STALE
    }

    public static final Settled DONE = new Settled(Outcome.DONE, null);
    public static final Settled GONE = new Settled(Outcome.GONE, null);
    public static final Settled STALE = new Settled(Outcome.STALE, null);

    public static Settled moved(Receipt receipt) {
        return new Settled(Outcome.DONE, receipt);
    }
}
