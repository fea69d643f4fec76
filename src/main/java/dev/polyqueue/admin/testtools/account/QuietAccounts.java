package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.fault.Faults;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.Dispatcher;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Waits, without holding a thread, until the consumers of some accounts have nothing left to do. */
@Component
@ConditionalOnTestTools
public final class QuietAccounts {

    private static final Duration QUIET = Duration.ofMillis(200);

    private static final long PAUSE_MILLIS = 40;

    private final QueueService queues;
    private final MessageService messages;
    private final Receivers receivers;
    private final Dispatcher pushes;
    private final Faults faults;
    private final UnfinishedWork unfinished;
    private final Executor executor;
    private final Executor delayedExecutor;

    /** @param accountExecutor runs the blocking database calls */
    QuietAccounts(
            QueueService queues,
            MessageService messages,
            Receivers receivers,
            Dispatcher pushes,
            Faults faults,
            UnfinishedWork unfinished,
            Executor accountExecutor) {
        this.queues = queues;
        this.messages = messages;
        this.receivers = receivers;
        this.pushes = pushes;
        this.faults = faults;
        this.unfinished = unfinished;
        this.executor = accountExecutor;
        this.delayedExecutor = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, accountExecutor);
    }

    /**
     * Waits until no message, push or fault-delayed request is in flight. Completes with 0, or with the number still in
     * flight when the time is up.
     */
    CompletableFuture<Long> awaitNothingInFlight(Set<String> accounts, Duration atMost) {
        long deadline = System.nanoTime() + atMost.toNanos();
        return repeat(() -> countInFlight(accounts), inFlight -> inFlight == 0 || isOver(deadline));
    }

    /** How a wait for quiet accounts has ended. */
    public enum Outcome {
        QUIET,
        /** Work is left, but no message has been received or finished for a while, for example because a handler has failed. */
        STALLED,
        /** Messages were still being received or finished when the time was up. */
        BUSY
    }

    /**
     * Waits until the accounts have been quiet for 200 ms: they have no {@link UnfinishedWork}, and no push or
     * fault-delayed request is in progress. Cancelling the future ends the wait.
     *
     * @param maxIdle gives up when no message has been received or finished for this long
     * @param atMost gives up after this time even if messages are still being received or finished
     */
    public CompletableFuture<Outcome> awaitQuiet(Set<String> accounts, Duration maxIdle, Duration atMost) {
        QuietPeriod period = new QuietPeriod(accounts);
        long deadline = System.nanoTime() + atMost.toNanos();
        return repeat(
                () -> period.isLongEnough()
                        .thenApply(isQuiet -> isQuiet
                                ? Outcome.QUIET
                                : isOver(period.busyAt + maxIdle.toNanos()) ? Outcome.STALLED : Outcome.BUSY),
                outcome -> outcome != Outcome.BUSY || isOver(deadline));
    }

    /** Counts the {@link UnfinishedWork}, without overlooking a message that moves meanwhile. */
    public CompletableFuture<Long> countWorkLeft(Set<String> accounts) {
        return confirmingZero(
                () -> CompletableFuture.completedFuture(accounts).thenComposeAsync(unfinished::count, executor),
                () -> deliveries(accounts));
    }

    /**
     * A count takes one query for each queue and topic, so it misses a message that moves to one that it has passed.
     * The next count finds that message, unless it has been delivered by then.
     */
    static CompletableFuture<Long> confirmingZero(Supplier<CompletableFuture<Long>> count, LongSupplier deliveries) {
        long before = deliveries.getAsLong();
        return count.get()
                .thenCompose(first -> first > 0
                        ? CompletableFuture.completedFuture(first)
                        : count.get().thenApply(second -> Math.max(second, deliveries.getAsLong() - before)));
    }

    private long deliveries(Set<String> accounts) {
        return accounts.stream().mapToLong(receivers::deliveries).sum();
    }

    /** Tracks how long consecutive checks have found no work. */
    private final class QuietPeriod {

        private final Set<String> accounts;

        /** The {@link System#nanoTime} when the quiet period began; null if the last check found work. */
        private @Nullable Long since;

        private long deliveries;
        private long lastWork;

        /** When the wait began, or when a check last found that a message had been received or finished. */
        private long busyAt = System.nanoTime();

        QuietPeriod(Set<String> accounts) {
            this.accounts = accounts;
            this.deliveries = deliveries(accounts);
        }

        CompletableFuture<Boolean> isLongEnough() {
            long startedAt = System.nanoTime();
            long inProgress = countInProgress(accounts);
            return unfinished.count(accounts).thenApply(work -> {
                long before = deliveries; // a message can be received and deleted between two checks
                deliveries = deliveries(accounts);
                if (deliveries != before || work < lastWork) {
                    busyAt = System.nanoTime();
                }
                lastWork = work;
                if (work + inProgress > 0) {
                    since = null;
                } else if (since == null || deliveries != before) {
                    since = System.nanoTime();
                }
                return since != null && startedAt - since >= QUIET.toNanos();
            });
        }
    }

    /** Counts the pushes and the fault-delayed requests that are in progress. */
    private long countInProgress(Set<String> accounts) {
        return accounts.stream().mapToLong(pushes::inProgress).sum() + faults.countDelayedRequests(accounts);
    }

    private CompletableFuture<Long> countInFlight(Set<String> accounts) {
        CompletableFuture<Long> total = CompletableFuture.completedFuture(countInProgress(accounts));
        for (String account : accounts) {
            for (Queue queue : queues.ofAccount(account)) {
                for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {
                    // One query at a time, so that an account with many queues does not crowd out the others.
                    total = total.thenCompose(
                            sum -> messages.countInFlight(queue, consumerGroup).thenApply(more -> sum + more));
                }
            }
        }
        return total;
    }

    private <T> CompletableFuture<T> repeat(Supplier<CompletableFuture<T>> step, Predicate<T> isLast) {
        CompletableFuture<T> last = new CompletableFuture<>();
        repeat(step, isLast, executor, last);
        return last;
    }

    private <T> void repeat(
            Supplier<CompletableFuture<T>> step, Predicate<T> isLast, Executor when, CompletableFuture<T> last) {
        CompletableFuture.supplyAsync(step, when).thenCompose(result -> result).whenComplete((result, failure) -> {
            if (failure != null) {
                last.completeExceptionally(failure);
            } else if (isLast.test(result)) {
                last.complete(result);
            } else if (!last.isCancelled()) {
                repeat(step, isLast, delayedExecutor, last);
            }
        });
    }

    private static boolean isOver(long deadline) {
        return System.nanoTime() - deadline >= 0;
    }
}
