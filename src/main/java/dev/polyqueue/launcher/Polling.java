package dev.polyqueue.launcher;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Polls for changes in other processes, for which there is no event to wait on. */
final class Polling {

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    @FunctionalInterface
    interface Condition {
        boolean holds() throws IOException;
    }

    private Polling() {}

    /** Returns whether the condition became true in time. */
    static boolean await(Duration timeout, Condition condition) throws IOException {
        long start = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - start >= timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(INTERVAL_NANOS);
        }
        return true;
    }
}
