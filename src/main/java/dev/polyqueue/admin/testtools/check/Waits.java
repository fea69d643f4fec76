package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.engine.account.ServerState;
import dev.polyqueue.platform.web.InvalidRequest;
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

    /** Conditions also change without an event: by a request, by time, or through another server. */
    private static final Duration POLL = Duration.ofMillis(50);

    private static final Duration DATABASE_POLL = Duration.ofMillis(250);

    /** A wait goes on after its client has left, so the limit on connections does not bound them. */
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
     * Tests a condition now, after events of the accounts, every 50 ms, and when the wait is over, but never concurrently.
     *
     * @return completes with whether it was met, or with the exception that it has thrown
     */
    CompletableFuture<Boolean> until(Set<String> accounts, Duration wait, BooleanSupplier condition) {
        return new Wait(wait, POLL, () -> CompletableFuture.completedFuture(condition.getAsBoolean())).begin(accounts);
    }

    /** Like {@link #until} for a condition that asks the database, which is done less often. */
    CompletableFuture<Boolean> untilQueried(
            Set<String> accounts, Duration wait, Supplier<CompletableFuture<Boolean>> condition) {
        return new Wait(wait, DATABASE_POLL, condition).begin(accounts);
    }

    /** Fails all waits, because one that went on could move the clock of the next test run. */
    @Override
    public void clear() {
        active.forEach(wait -> wait.result.completeExceptionally(
                InvalidRequest.conflict("The test run that began this check has ended")));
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

        /** Completed by an event since the last test began. */
        private volatile CompletableFuture<Boolean> news = new CompletableFuture<>();

        Wait(Duration wait, Duration poll, Supplier<CompletableFuture<Boolean>> condition) {
            this.deadline = System.nanoTime() + wait.toNanos();
            this.poll = poll;
            this.condition = condition;
        }

        CompletableFuture<Boolean> begin(Set<String> accounts) {
            if (!slots.tryAcquire()) {
                return CompletableFuture.failedFuture(
                        InvalidRequest.refused(429, "TooManyChecks", MAX_WAITS + " checks are waiting already"));
            }
            active.add(this);
            Runnable stopListening = history.listen(accounts, () -> news.complete(true));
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
                                news = new CompletableFuture<>();
                                boolean isLast = deadline - System.nanoTime() <= 0;
                                return condition.get().thenAccept(met -> goOn(met, isLast));
                            },
                            executor)
                    .whenComplete((tested, failure) -> {
                        if (failure != null) {
                            result.completeExceptionally(failure);
                        }
                    });
        }

        private void goOn(boolean met, boolean wasLast) {
            if (met || wasLast) {
                result.complete(met);
            } else if (!result.isDone()) {
                long pause = Math.min(deadline - System.nanoTime(), poll.toNanos());
                test(news.completeOnTimeout(false, pause, TimeUnit.NANOSECONDS));
            }
        }
    }
}
