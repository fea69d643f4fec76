package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.fault.Duplicates;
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
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Waits, without holding a thread, until the consumers of some accounts have nothing left to do. */
@Component
@ConditionalOnTestTools
public final class QuietAccounts {

    private static final Duration QUIET = Duration.ofMillis(200);

    /** A consumer that has polled within this time is expected to come back for visible messages. */
    private static final Duration POLLING = Duration.ofSeconds(1);

    private static final long PAUSE_MILLIS = 40;

    private final QueueService queues;
    private final MessageService messages;
    private final Receivers receivers;
    private final Dispatcher pushes;
    private final Faults faults;
    private final Duplicates duplicates;
    private final Executor executor;
    private final Executor delayedExecutor;

    /** @param accountExecutor runs the blocking database calls */
    QuietAccounts(
            QueueService queues,
            MessageService messages,
            Receivers receivers,
            Dispatcher pushes,
            Faults faults,
            Duplicates duplicates,
            Executor accountExecutor) {
        this.queues = queues;
        this.messages = messages;
        this.receivers = receivers;
        this.pushes = pushes;
        this.faults = faults;
        this.duplicates = duplicates;
        this.executor = accountExecutor;
        this.delayedExecutor = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, accountExecutor);
    }

    /**
     * Waits until no message, push or fault-delayed request is in flight. Completes with 0, or with the number still in
     * flight when the time is up.
     */
    CompletableFuture<Long> awaitNothingInFlight(Set<String> accounts, Duration atMost) {
        long deadline = System.nanoTime() + atMost.toNanos();
        return repeat(() -> count(accounts, messages::countInFlight), inFlight -> inFlight == 0 || isOver(deadline));
    }

    /** Counts the messages that have been received, and are neither deleted nor visible again. May block. */
    public CompletableFuture<Long> countInFlight(Set<String> accounts) {
        return sum(accounts, messages::countInFlight);
    }

    /** How a wait for quiet accounts has ended. */
    public enum Outcome {
        QUIET,
        /** Work is left, but no message has been received for a while, for example because a handler has failed. */
        STALLED,
        /** Messages were still being received when the time was up. */
        BUSY
    }

    /**
     * Waits until the accounts have been quiet for 200 ms: nothing is in flight, and no polled consumer group has a
     * visible message or a pending duplicate. Cancelling the future ends the wait.
     *
     * @param maxIdle gives up when no message has been received for this long
     * @param atMost gives up after this time even if messages are still being received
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

    /** Tracks how long consecutive checks have found no work. */
    private final class QuietPeriod {

        private final Set<String> accounts;

        /** The {@link System#nanoTime} when the quiet period began; null if the last check found work. */
        private @Nullable Long since;

        private long deliveries;

        /** When the wait began, or when a check last found that a message had been received. */
        private long busyAt = System.nanoTime();

        QuietPeriod(Set<String> accounts) {
            this.accounts = accounts;
            this.deliveries = deliveries();
        }

        CompletableFuture<Boolean> isLongEnough() {
            long startedAt = System.nanoTime();
            return count(accounts, QuietAccounts.this::work).thenApply(work -> {
                long before = deliveries; // a message can be received and deleted between two checks
                deliveries = deliveries();
                if (deliveries != before) {
                    busyAt = System.nanoTime();
                }
                if (work > 0) {
                    since = null;
                } else if (since == null || deliveries != before) {
                    since = System.nanoTime();
                }
                return since != null && startedAt - since >= QUIET.toNanos();
            });
        }

        private long deliveries() {
            return accounts.stream().mapToLong(receivers::deliveries).sum();
        }
    }

    private CompletableFuture<Long> work(Queue queue, ConsumerGroup consumerGroup) {
        return receivers.isPolled(consumerGroup, POLLING)
                ? messages.counts(queue, consumerGroup)
                        .thenApply(counts -> counts.inFlight()
                                + counts.visible()
                                + duplicates.countDeletedByDuplicate(consumerGroup.id())
                                + duplicates.countHeldBack(consumerGroup.id()))
                : messages.countInFlight(queue, consumerGroup);
    }

    /** Sums the pushes and delayed requests in progress and the given count for each consumer group. */
    private CompletableFuture<Long> count(
            Set<String> accounts, BiFunction<Queue, ConsumerGroup, CompletableFuture<Long>> count) {
        long inProgress = accounts.stream().mapToLong(pushes::inProgress).sum() + faults.countDelayedRequests(accounts);
        return sum(accounts, count).thenApply(sum -> sum + inProgress);
    }

    private CompletableFuture<Long> sum(
            Set<String> accounts, BiFunction<Queue, ConsumerGroup, CompletableFuture<Long>> count) {
        CompletableFuture<Long> total = CompletableFuture.completedFuture(0L);
        for (String account : accounts) {
            for (Queue queue : queues.ofAccount(account)) {
                for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {
                    // One query at a time, so that an account with many queues does not crowd out the others.
                    total = total.thenCompose(
                            sum -> count.apply(queue, consumerGroup).thenApply(more -> sum + more));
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
