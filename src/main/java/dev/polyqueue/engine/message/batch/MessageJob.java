package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.transaction.Job;
import org.jspecify.annotations.Nullable;

/**
 * A request that changes the messages of a queue.
 *
 * @param <T> the result
 */
abstract class MessageJob<T> extends Job<T> {

    static final long NO_QUEUE = Long.MIN_VALUE;

    private @Nullable Reservation memory;

    MessageJob(long queueId) {
        super(queueId);
    }

    /** The queue whose receive counts the job acts on, so that its owed take-backs must run first. */
    long countsReceivesOf() {
        return NO_QUEUE;
    }

    /** Reports the result to observers. Called after the commit, in commit order. */
    void report() {}

    /**
     * Holds a memory reservation until the caller has the messages, and releases any earlier one. Returns its size in
     * bytes.
     */
    final long hold(Reservation reservation) {
        afterAttempt();
        memory = reservation;
        return reservation.bytes();
    }

    @Override
    protected final void afterAttempt() {
        if (memory != null) {
            memory.close();
        }
    }
}
