package dev.polyqueue.engine.message;

/**
 * Keeps one receive from being handed out after a slow commit has used up a real part of its visibility timeout. Such a
 * receive is taken back and claimed again.
 *
 * <p>After one slow commit, the next is probably quick. After two, the database is slow and no claim would ever be in
 * time, so the next one asks for the lost time on top.
 */
public final class TimeoutGuard {

    /** A receive may lose this fraction of its timeout, or {@link #MIN_TOLERANCE_MILLIS} if that is more. */
    private static final double TOLERANCE = 0.1;

    private static final long MIN_TOLERANCE_MILLIS = 250;

    private final long wantedMillis;
    private long lastLossMillis;
    private long extraMillis;

    public TimeoutGuard(long wantedMillis) {
        this.wantedMillis = wantedMillis;
    }

    /** The visibility timeout to claim with. */
    public long timeoutMillis() {
        return wantedMillis + extraMillis;
    }

    /** Whether a claim with {@link #timeoutMillis} has lost too much. A timeout of 0 has nothing to lose. */
    public boolean isLate(long lostMillis) {
        return wantedMillis > 0 && lostMillis - extraMillis > Math.max(MIN_TOLERANCE_MILLIS, wantedMillis * TOLERANCE);
    }

    /** Prepares for the next claim, after one that {@linkplain #isLate was late}. */
    public void retryAfter(long lostMillis) {
        extraMillis = Math.min(lostMillis, lastLossMillis);
        lastLossMillis = lostMillis;
    }
}
