package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Waits for conditions without holding a thread. */
@Component
@ConditionalOnTestTools
final class Waits implements ServerState {

    /**
     * Polling is needed because a condition can also change without an event: through a request, time passing or
     * another server.
     */
    private static final Duration POLL = Duration.ofMillis(50);

    private static final Duration DATABASE_POLL = Duration.ofMillis(250);

    /**
     * A wait continues after its client has disconnected, so the connection limit does not bound the number of waits.
     */
    static final int MAX_WAITS = 4_000;

    private final Semaphore slots = new Semaphore(MAX_WAITS);
    private final Set<Wait> active = ConcurrentHashMap.newKeySet();
    private final History history;
    private final Executor executor;

    Waits(History history, Executor testToolsExecutor) {
        this.history = history;
        this.executor = testToolsExecutor;
    }

    /**
     * Tests a condition now, after new events in the accounts, every 50 ms and at the deadline, but never concurrently.
     *
     * @return whether the condition was met; fails if the condition throws
     */
    CompletableFuture<Boolean> until(Set<String> accounts, Duration wait, BooleanSupplier condition) {
        return new Wait(wait, POLL, () -> CompletableFuture.completedFuture(condition.getAsBoolean())).begin(accounts);
    }

    /** Like {@link #until}, for a condition that queries the database and is therefore polled less often. */
    CompletableFuture<Boolean> untilQueried(
            Set<String> accounts, Duration wait, Supplier<CompletableFuture<Boolean>> condition) {
        return new Wait(wait, DATABASE_POLL, condition).begin(accounts);
    }

    /** Fails all waits, because one that went on could move the clock of the next test run. */
    @Override
    public void clear() {
        active.forEach(wait -> wait.result.completeExceptionally(
                InvalidRequestException.conflict("The test run that began this check has ended")));
    }

    @Override
    public boolean isBusy() {
        return !active.isEmpty();
    }

    private final class Wait {

        private final long deadline;
        private final Duration poll;
        private final Supplier<CompletableFuture<Boolean>> condition;
        private final CompletableFuture<Boolean> result = new CompletableFuture<>();

        /** Completed when an event has arrived since the condition was last tested. */
        private volatile CompletableFuture<Boolean> newEvents = new CompletableFuture<>();

        Wait(Duration wait, Duration poll, Supplier<CompletableFuture<Boolean>> condition) {
            this.deadline = System.nanoTime() + wait.toNanos();
            this.poll = poll;
            this.condition = condition;
        }

        CompletableFuture<Boolean> begin(Set<String> accounts) {
            if (!slots.tryAcquire()) {
                return CompletableFuture.failedFuture(InvalidRequestException.refused(
                        429, "TooManyChecks", MAX_WAITS + " checks are waiting already"));
            }
            active.add(this);
            Runnable stopListening = history.listen(accounts, () -> newEvents.complete(true));
            test(CompletableFuture.completedFuture(false));
            return result.whenCompleteAsync(
                    (met, failure) -> {
                        stopListening.run();
                        active.remove(this);
                        slots.release();
                    },
                    executor);
        }

        private void test(CompletableFuture<Boolean> due) {
            due.thenComposeAsync(
                            woken -> {
                                newEvents = new CompletableFuture<>();
                                boolean isLast = deadline - System.nanoTime() <= 0;
                                return condition.get().thenAccept(met -> finishOrRetry(met, isLast));
                            },
                            executor)
                    .whenComplete((tested, failure) -> {
                        if (failure != null) {
                            result.completeExceptionally(failure);
                        }
                    });
        }

        private void finishOrRetry(boolean met, boolean wasLast) {
            if (met || wasLast) {
                result.complete(met);
            } else if (!result.isDone()) {
                long pause = Math.min(deadline - System.nanoTime(), poll.toNanos());
                test(newEvents.completeOnTimeout(false, pause, TimeUnit.NANOSECONDS));
            }
        }
    }
}
