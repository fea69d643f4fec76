package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.history.PollHistory;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.Dispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Waits until the consumers of some accounts have nothing left to do. */
@Component
@ConditionalOnTestTools
public final class IdleAccountWaiter {

    private static final Duration QUIET = Duration.ofMillis(200);

    /** The longest time between two looks at an account. */
    private static final Duration POLL = Duration.ofMillis(40);

    private final QueueService queues;
    private final MessageService messages;
    private final MessageSearchService search;
    private final ReceiverRegistry receivers;
    private final Dispatcher pushes;
    private final FaultRegistry faults;
    private final UnfinishedWork unfinished;
    private final PollHistory polls;
    private final DatabaseBulkhead database;

    IdleAccountWaiter(
            QueueService queues,
            MessageService messages,
            MessageSearchService search,
            ReceiverRegistry receivers,
            Dispatcher pushes,
            FaultRegistry faults,
            UnfinishedWork unfinished,
            PollHistory polls,
            DatabaseBulkhead database) {
        this.queues = queues;
        this.messages = messages;
        this.search = search;
        this.receivers = receivers;
        this.pushes = pushes;
        this.faults = faults;
        this.unfinished = unfinished;
        this.polls = polls;
        this.database = database;
    }

    /**
     * Waits until no message, push or fault-delayed request is in flight. Returns 0, or the number still in flight when
     * the time is up.
     */
    long awaitNothingInFlight(Set<String> accounts, Duration atMost) {
        Deadline deadline = Deadline.after(atMost);
        long inFlight = countInFlight(accounts);
        while (inFlight > 0 && !deadline.hasPassed()) {
            Deadline.after(POLL).await();
            inFlight = countInFlight(accounts);
        }
        return inFlight;
    }

    /** How a wait for quiet accounts has ended. */
    public enum Outcome {
        QUIET,
        /**
         * Work is left, but no message has been received or finished for a while, for example because a handler has
         * failed.
         */
        STALLED,
        /** Messages were still being received or finished when the time was up. */
        BUSY
    }

    /**
     * Starts to watch accounts. They are quiet once they have had no {@link UnfinishedWork}, and no push or
     * fault-delayed request in progress, for 200 ms.
     *
     * @param maxIdle they have stalled when no message has been received or finished for this long
     * @param wait see {@link DatabaseBulkhead#query}
     */
    public Watch watch(Set<String> accounts, Duration maxIdle, Deadline wait) {
        return new Watch(accounts, maxIdle, wait);
    }

    /** Counts the {@link UnfinishedWork}, without overlooking a message that moves meanwhile. */
    public long countWorkLeft(Set<String> accounts, Deadline wait) {
        return confirmingZero(() -> unfinished.count(accounts, wait), () -> deliveries(accounts));
    }

    /**
     * A count takes one query for each queue and topic, so it misses a message that moves to one that it has passed.
     * The next count finds that message, unless it has been delivered by then.
     */
    static long confirmingZero(LongSupplier count, LongSupplier deliveries) {
        long before = deliveries.getAsLong();
        long first = count.getAsLong();
        return first > 0 ? first : Math.max(count.getAsLong(), deliveries.getAsLong() - before);
    }

    private long deliveries(Set<String> accounts) {
        return accounts.stream().mapToLong(receivers::deliveries).sum();
    }

    /** Tracks how long consecutive checks have found no work. */
    public final class Watch {

        private final Set<String> accounts;
        private final Duration maxIdle;
        private final Deadline wait;

        /** The {@link System#nanoTime} when the quiet period began; null if the last check found work. */
        private @Nullable Long since;

        private long deliveries;
        private long lastWork;
        private Deadline nextLook = Deadline.after(Duration.ZERO);

        /** When the wait began, or when a check last found that a message had been received or finished. */
        private long busyAt = System.nanoTime();

        /** Nanoseconds lost to slow queries since then. A slow database holds up the application too. */
        private long excused;

        private Watch(Set<String> accounts, Duration maxIdle, Deadline wait) {
            this.maxIdle = maxIdle;
            this.wait = wait;
            this.accounts = accounts;
            this.deliveries = deliveries(accounts);
        }

        /** The nanoseconds until the next look is due. */
        public long untilNextLook() {
            return nextLook.remainingNanos();
        }

        /** Looks at the accounts, or reports {@code BUSY} if that is not due yet. */
        public Outcome look() {
            if (!nextLook.hasPassed() && !wait.hasPassed()) {
                return Outcome.BUSY;
            }
            boolean awaitsConsumer = polls.awaitsConsumer(accounts); // if it has stopped, the work soon won't count
            boolean isQuiet = isLongEnough();
            // The last look comes when the quiet period ends, so that a test waits no longer than it must
            long left = since == null ? Long.MAX_VALUE : since + QUIET.toNanos() - System.nanoTime();
            nextLook = Deadline.after(Duration.ofNanos(Math.min(POLL.toNanos(), left)));
            if (isQuiet) {
                return Outcome.QUIET;
            }
            long idle = System.nanoTime() - busyAt - (wait.hasPassed() ? 0 : excused);
            return idle >= maxIdle.toNanos() && !awaitsConsumer ? Outcome.STALLED : Outcome.BUSY;
        }

        private boolean isLongEnough() {
            long startedAt = System.nanoTime();
            long inProgress = countInProgress(accounts);
            long work = unfinished.count(accounts, wait);
            excused += Math.max(0, System.nanoTime() - startedAt - QUIET.toNanos());
            long before = deliveries; // a message can be received and deleted between two checks
            deliveries = deliveries(accounts);
            if (deliveries != before || work < lastWork) {
                busyAt = System.nanoTime();
                excused = 0;
            }
            lastWork = work;
            if (work + inProgress > 0) {
                since = null;
            } else if (since == null || deliveries != before) {
                since = System.nanoTime();
            }
            return since != null && startedAt - since >= QUIET.toNanos();
        }
    }

    /** Counts the pushes and the fault-delayed requests that are in progress. */
    private long countInProgress(Set<String> accounts) {
        return accounts.stream().mapToLong(pushes::inProgress).sum() + faults.countDelayedRequests(accounts);
    }

    private long countInFlight(Set<String> accounts) {
        long total = countInProgress(accounts);
        for (String account : accounts) {
            List<Queue> all = database.call(() -> queues.outlines(account));
            Set<Integer> withMessages = all.isEmpty() ? Set.of() : database.count(() -> search.groupsWithMessages(all));
            for (Queue queue : all) {
                for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {
                    if (withMessages.contains(consumerGroup.id())) {
                        // One query at a time, so that an account with many queues does not crowd out the others.
                        total += database.count(() -> messages.countInFlight(queue, consumerGroup));
                    }
                }
            }
        }
        return total;
    }
}
