package dev.polyqueue.engine.testtools;

import org.jspecify.annotations.Nullable;

/**
 * An account clock that a test has moved or frozen.
 *
 * @param leadMillis how far the clock is ahead of real time
 * @param frozenAt the time that a frozen clock shows, in epoch milliseconds; null if the clock runs
 */
record SavedClock(String account, long leadMillis, @Nullable Long frozenAt) {

    /** Converts a real time to this clock's time. Both are epoch milliseconds. */
    long time(long realTime) {
        return frozenAt == null ? realTime + leadMillis : frozenAt;
    }
}
