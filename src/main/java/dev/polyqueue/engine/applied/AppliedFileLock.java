package dev.polyqueue.engine.applied;

import java.time.Duration;

/** Lets one server at a time apply its files. */
public interface AppliedFileLock {

    /**
     * Runs the work outside a transaction, unless another server has the lock.
     *
     * @param timeout how long the lock is held at most
     * @return whether the work has run
     */
    boolean tryWithLock(Duration timeout, Runnable work);
}
