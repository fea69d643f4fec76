package dev.polyqueue.engine.message;

/**
 * Keeps a receive from being handed out after a slow commit has used up a real part of its visibility timeout. Such a
 * receive is tried again.
 *
 * <p>After one slow commit, the next is probably quick. After two in a row, the database is slow and no claim would
 * ever be in time, so claims ask for the lost time on top until one is quick.
 */
public final class TimeoutGuard {

    /** A receive may lose this fraction of its timeout, or {@link #MIN_TOLERANCE_MILLIS} if that is more. */
    private static final double TOLERANCE = 0.1;

    private static final long MIN_TOLERANCE_MILLIS = 250;

    private long lastLossMillis;
    private long expectedLossMillis;

    /** The visibility timeout to claim with. */
    public long timeoutMillis(long wantedMillis) {
        return wantedMillis + extraMillis(wantedMillis);
    }

    /** Whether a claim with {@link #timeoutMillis} has lost too much. */
    public boolean isLate(long wantedMillis, long lostMillis) {
        return isTooMuch(wantedMillis, lostMillis - extraMillis(wantedMillis));
    }

    /** How much more a claim with {@link #timeoutMillis} may lose before it is late. */
    public long spareMillis(long wantedMillis, long lostMillis) {
        return toleranceMillis(wantedMillis) + extraMillis(wantedMillis) - lostMillis;
    }

    /** Prepares for the next claim, after one that has found messages. */
    public void recordLoss(long lostMillis) {
        expectedLossMillis = Math.min(lostMillis, lastLossMillis);
        lastLossMillis = lostMillis;
    }

    private long extraMillis(long wantedMillis) {
        return isTooMuch(wantedMillis, expectedLossMillis) ? expectedLossMillis : 0;
    }

    /** A timeout of 0 has nothing to lose. */
    private static boolean isTooMuch(long wantedMillis, long lostMillis) {
        return wantedMillis > 0 && lostMillis > toleranceMillis(wantedMillis);
    }

    private static long toleranceMillis(long wantedMillis) {
        return Math.max(MIN_TOLERANCE_MILLIS, (long) (wantedMillis * TOLERANCE));
    }
}
