package dev.polyqueue.engine.concurrent;

import dev.polyqueue.engine.StoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/** Takes locks with a deadline. */
public final class Locks {

    private Locks() {}

    /** @throws StoreUnavailableException if the lock is not free in time */
    public static <T> T holding(Lock lock, Duration maxWait, Supplier<T> call) {
        try {
            if (!lock.tryLock(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw StoreUnavailableException.timedOut();
            }
        } catch (InterruptedException _) {
            throw Futures.stopping();
        }
        try {
            return call.get();
        } finally {
            lock.unlock();
        }
    }
}
