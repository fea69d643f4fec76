package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.springframework.stereotype.Component;

/** Waits for conditions on the calling thread, which is the request's own. */
@Component
@ConditionalOnTestTools
final class ConditionWaiter implements ServerState {

    /**
     * Polling is needed because a condition can also change without an event: through a request, time passing or
     * another server.
     */
    private static final Duration POLL = Duration.ofMillis(50);

    private static final Duration DATABASE_POLL = Duration.ofMillis(250);

    private final int maxWaits;
    private final Semaphore slots;
    private final Set<Wait> active = ConcurrentHashMap.newKeySet();
    private final History history;

    /**
     * A wait continues after its client has disconnected, so the connection limit does not bound the number of waits.
     * They may take four fifths of the pool, which leaves threads for resets and the clock.
     */
    ConditionWaiter(History history, WorkerPool testToolsPool) {
        this.history = history;
        this.maxWaits = testToolsPool.threads() * 4 / 5;
        this.slots = new Semaphore(maxWaits);
    }

    /**
     * Tests a condition now, after new events in the accounts, every 50 ms and at the deadline.
     *
     * @return whether the condition was met
     */
    boolean until(Set<String> accounts, Duration wait, BooleanSupplier condition) {
        return until(accounts, Deadline.after(wait), POLL::toNanos, condition);
    }

    /** Like {@link #until}, for a condition that queries the database and is therefore polled less often. */
    boolean untilQueried(Set<String> accounts, Deadline deadline, BooleanSupplier condition) {
        return until(accounts, deadline, DATABASE_POLL::toNanos, condition);
    }

    /** Like {@link #until(Set, Duration, BooleanSupplier)}, with pauses of the given nanoseconds. */
    boolean until(Set<String> accounts, Deadline deadline, LongSupplier pause, BooleanSupplier condition) {
        if (!slots.tryAcquire()) {
            throw InvalidRequestException.refused(
                    429,
                    "TooManyChecks",
                    maxWaits + " checks are already waiting, which is the limit. Run fewer tests in parallel");
        }
        Wait wait = new Wait();
        active.add(wait);
        Runnable stopListening = history.listen(accounts, wait.wakeups::release);
        try {
            while (true) {
                boolean isLast = deadline.hasPassed();
                boolean met = condition.getAsBoolean();
                if (met || isLast) {
                    wait.failIfAborted();
                    return met;
                }
                wait.pause(Math.min(deadline.remainingNanos(), pause.getAsLong()));
            }
        } finally {
            stopListening.run();
            active.remove(wait);
            slots.release();
        }
    }

    /** Fails all waits, because one that went on could move the clock of the next test run. */
    @Override
    public void clear() {
        for (Wait wait : active) {
            wait.aborted = true;
            wait.wakeups.release();
        }
    }

    @Override
    public boolean isBusy() {
        return !active.isEmpty();
    }

    private static final class Wait {

        /** Has a permit if an event has arrived since the last pause. */
        private final Semaphore wakeups = new Semaphore(0);

        private volatile boolean aborted;

        void pause(long nanos) {
            try {
                if (wakeups.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
                    wakeups.drainPermits();
                }
            } catch (InterruptedException _) {
                throw Futures.stopping();
            }
            failIfAborted();
        }

        void failIfAborted() {
            if (aborted) {
                throw InvalidRequestException.conflict("The test run that started this check has ended");
            }
        }
    }
}
