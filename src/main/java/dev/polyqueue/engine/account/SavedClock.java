package dev.polyqueue.engine.account;

import org.jspecify.annotations.Nullable;

/**
 * The clock of an account that a test has moved or frozen.
 *
 * @param leadMillis how far it is ahead of real time
 * @param frozenAt what it shows if it stands still, in epoch milliseconds
 */
record SavedClock(String account, long leadMillis, @Nullable Long frozenAt) {

    /** What it shows at a real time. Both are epoch milliseconds. */
    long time(long realTime) {
        return frozenAt == null ? realTime + leadMillis : frozenAt;
    }
}
