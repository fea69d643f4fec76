package dev.polyqueue.engine.message.receiver;

import dev.polyqueue.engine.ChannelBusyException;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.message.store.VisibilityWindow;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The receivers that want messages from one consumer group, or from one of its channels, in order of arrival.
 *
 * <p><b>One rule decides when they are served.</b> A receiver is <i>due</i> when it arrives, and again after each
 * wake-up. While any is due, claims run one at a time, for those that have waited longest. If a claim leaves a receiver
 * empty, there are no more messages, so all that were due when it began go to sleep. A receiver is answered when it has
 * messages, or when it has been to sleep and its wait is over. A busy FIFO channel fails those that have not slept.
 *
 * <p>Each arrival and each wake-up is one <i>tick</i> of a counter, which tells what happened before a claim began and
 * what happened after. Futures are completed, and the store is called, only outside the lock.
 */
final class WaitList {

    private static final Logger log = LoggerFactory.getLogger(WaitList.class);
    private static final FailureLog failures = new FailureLog(WaitList.class);

    private static final int MAX_MESSAGES_PER_CLAIM = 256;
    private static final long IDLE_MILLIS = 60_000;

    /** Keeps what {@link Handover#guard} has learned for a consumer that polls rarely, and has got nothing so far. */
    private static final long IDLE_AFTER_LATE_CLAIM_MILLIS = 86_400_000;

    /** How long a receive may run beyond its wait time. SDKs allow more than this beyond the longest long poll. */
    private static final long MAX_OVERTIME_MILLIS = 8_000;

    /**
     * How far to look ahead for hidden messages. {@link ReceiverRegistry#poll} finds those that become visible later.
     */
    private static final long LOOK_AHEAD_MILLIS = 1_000;

    private static final long RETRY_AFTER_FAILURE_MILLIS = 500;
    private static final long RETRY_AFTER_LOCK_MILLIS = 5;

    /** If a receiver's two deadlines differ by less, the account's clock has not been moved. */
    private static final long SAME_TIME_MILLIS = 10;

    private static final long NEVER = Long.MAX_VALUE;

    /**
     * Identifies a wait list within its queue. It names the consumer group, because a purge changes the group's ID.
     *
     * @param channel null for any channel
     * @param onlyNew see {@link Receive#onlyNew}
     */
    record Key(String consumerGroup, @Nullable Channel channel, boolean onlyNew) {

        ConsumerGroup consumerGroupIn(Queue queue) {
            return queue.consumerGroup(consumerGroup).orElseThrow();
        }
    }

    /** What all wait lists of a server work with. */
    record Context(
            QueueCache queues,
            MessageStore messageStore,
            DeliveryStore deliveryStore,
            MessageObserver observer,
            AlarmScheduler alarms,
            ClockRegistry clocks,
            Predicate<String> isPaused,
            BooleanSupplier isDraining,
            Waker waker) {}

    /** See {@link ReceiverRegistry#wake}. */
    @FunctionalInterface
    interface Waker {
        void wake(Queue queue, ConsumerGroup consumerGroup, long since);
    }

    /**
     * A claim that is waiting for its turn or running.
     *
     * @param receivers those that it claims for; none until its turn has come
     * @param tick the last tick before it began
     * @param startedAt on the account's clock
     * @param realStart the same moment in real time
     * @param visibleSince see {@link ClaimRequest#visibleSince}
     */
    record Claim(List<Receiver> receivers, long tick, long startedAt, long realStart, long visibleSince) {}

    /**
     * A caller of {@link #serve}, which waits for the receivers that were due at a tick.
     *
     * @param passed completes with {@link Handover#handedOut} when they need no more claims
     */
    private record Barrier(long tick, CompletableFuture<CompletableFuture<?>> passed) {}

    private final Key key;
    private final Context context;
    private final Clock clock;
    private final Clock realClock;
    private final AlarmScheduler.Alarm wakeAlarm;
    private final AlarmScheduler.Alarm deadlineAlarm;
    private final Handover handover;

    private final Set<Receiver> receivers = new LinkedHashSet<>();
    private final List<Barrier> barriers = new ArrayList<>(0);
    private volatile Queue queue;
    private @Nullable Claim claim;

    private long ticks;
    private long lastWakeUp;
    /** The last tick before the latest claim that left a receiver empty. */
    private long lastEmpty;

    /** The earliest visibility time of the messages that were reported since the last claim began. */
    private long visibleSince = NEVER;
    /** Whether {@link #wakeAlarm} is known to be set for the next hidden message. */
    private boolean lookedAhead;

    /** Whether the latest claim that found messages was late. */
    private boolean wasLate;

    private long lastArrivalAt;
    private long deliveredCount;

    WaitList(Queue queue, Key key, Context context) {
        this.queue = queue;
        this.key = key;
        this.context = context;
        this.clock = context.clocks.of(queue.account());
        this.realClock = context.clocks.service();
        this.wakeAlarm = context.alarms.create(clock, this::wake);
        this.deadlineAlarm = context.alarms.create(realClock, this::endExpiredWaits);
        this.handover = new Handover(key, context, this::queue, clock);
    }

    // Becoming due

    /** Adds a receiver, which is due. The caller must then call {@link #claimIfDue}. */
    synchronized void add(Receive request, long waitMillis, CompletableFuture<List<Delivery>> answer) {
        lastArrivalAt = realClock.now(); // read first, so that the real deadline is never the later one
        receivers.add(new Receiver(request, answer, ++ticks, clock.now() + waitMillis, lastArrivalAt + waitMillis));
        follow(request.queue());
    }

    /** Wakes the receivers when a particular message becomes visible, or at once if it already is. */
    void wakeAt(long visibleAt) {
        if (visibleAt > clock.now()) {
            wakeAlarm.setNoLaterThan(visibleAt);
            return;
        }
        markWakeUp(visibleAt);
        claimIfDue();
    }

    /** Wakes the receivers because anything may have changed, so that they also look ahead again. */
    void wake() {
        wake(NEVER);
    }

    /** Like {@link #wake()}, after a commit that may have made messages visible as early as the given time. */
    void wake(long since) {
        synchronized (this) {
            markWakeUp(since);
            lookedAhead = false;
        }
        claimIfDue();
    }

    private synchronized void markWakeUp(long since) {
        lastWakeUp = ++ticks;
        visibleSince = Math.min(visibleSince, since);
    }

    /**
     * Switches to the queue's current version, which must still have the consumer group. That is a wake-up, because a
     * shorter delay or a restore makes messages visible. The caller must then call {@link #claimIfDue}.
     */
    synchronized void follow(Queue changed) {
        if (context.queues.supersedes(changed, queue)) {
            queue = changed;
            markWakeUp(0);
            lookedAhead = false;
        }
    }

    private boolean isDue(Receiver receiver) {
        return Math.max(receiver.arrival, lastWakeUp) > lastEmpty;
    }

    private boolean hasSlept(Receiver receiver) {
        return receiver.arrival <= lastEmpty;
    }

    // Claiming

    /** Starts a claim if a receiver is due and none is running. While the account is paused, it finds nothing. */
    void claimIfDue() {
        List<Barrier> passed;
        CompletableFuture<?> answered;
        boolean start;
        synchronized (this) {
            if (claim != null) {
                return; // its end calls this method again
            }
            passed = remove(barriers, this::isPassed);
            answered = handover.handedOut();
            start = receivers.stream().anyMatch(this::isDue);
            claim = start ? new Claim(List.of(), ticks, clock.now(), realClock.now(), NEVER) : null;
        }
        passed.forEach(barrier -> barrier.passed.complete(answered));
        if (start) {
            Queue from = queue;
            CompletableFuture<ClaimResult> result = context.isPaused.test(from.account())
                    ? CompletableFuture.completedFuture(ClaimResult.empty(beginClaim()))
                    : context.deliveryStore.claim(
                            from,
                            key.consumerGroupIn(from),
                            this::beginClaim,
                            claimed -> handover.report(currentClaim(), claimed));
            failures.watch(result.whenComplete(this::endClaim), "Cannot claim messages");
        }
    }

    /**
     * Chooses the receivers when the claim's turn has come, and again if it is retried. They all have the visibility
     * timeout of the first. Returns null if none is left.
     */
    private @Nullable ClaimRequest beginClaim() {
        List<Receiver> chosen = new ArrayList<>();
        List<Receiver> gone = new ArrayList<>();
        Queue from;
        long since;
        long pausedUntil;
        boolean paused;
        synchronized (this) {
            int total = 0;
            for (Iterator<Receiver> each = receivers.iterator(); each.hasNext() && total < MAX_MESSAGES_PER_CLAIM; ) {
                Receiver receiver = each.next();
                if (!isDue(receiver) || !chosen.isEmpty() && !canJoin(receiver, chosen.getFirst(), total)) {
                    continue;
                }
                if (hasLeft(receiver)) {
                    each.remove();
                    gone.add(receiver);
                } else {
                    receiver.tried = true;
                    chosen.add(receiver);
                    total += receiver.request.limit();
                }
            }
            from = queue;
            pausedUntil = from.pausedUntil(key.consumerGroupIn(from));
            paused = pausedUntil > clock.now();
            // The database decides about a pause. A claim that it refuses still raises the watermarks past the backlog
            since = paused ? 0 : Math.min(visibleSince, currentClaim().visibleSince);
            visibleSince = paused ? 0 : NEVER;
            claim = new Claim(chosen, ticks, clock.now(), realClock.now(), since);
        }
        if (paused) {
            wakeAlarm.setNoLaterThan(pausedUntil);
        }
        answerEmpty(gone); // a client that only seems to be gone gets an answer
        if (chosen.isEmpty()) {
            return null;
        }
        Receiver first = chosen.getFirst();
        ConsumerGroup consumerGroup = key.consumerGroupIn(from);
        return new ClaimRequest(
                from,
                consumerGroup,
                key.channel,
                key.onlyNew,
                chosen.stream().mapToInt(receiver -> receiver.request.limit()).toArray(),
                chosen.stream()
                        .map(receiver -> receiver.request.caller().name())
                        .toList(),
                first.request.maxBytes(),
                handover.guard.timeoutMillis(first.request.visibilityTimeoutMillis()),
                since,
                ClaimRequest.ANY_RECEIVES);
    }

    private static boolean canJoin(Receiver receiver, Receiver first, int total) {
        return receiver.request.visibilityTimeoutMillis() == first.request.visibilityTimeoutMillis()
                && total + receiver.request.limit() <= MAX_MESSAGES_PER_CLAIM;
    }

    private boolean hasLeft(Receiver receiver) {
        return receiver.answer.isDone()
                || (receiver.tried || hasSlept(receiver))
                        && !receiver.request.caller().isConnected();
    }

    /** Answers the receivers that are finished. Only then can the next claim start, or a barrier be passed. */
    private void endClaim(@Nullable ClaimResult result, @Nullable Throwable failure) {
        try {
            Claim ended = currentClaim();
            if (result == null) {
                fail(ended, EngineException.causeOf(Objects.requireNonNull(failure)));
            } else if (result.channelBusy()) {
                failNewReceivers(ended, new ChannelBusyException());
                sleep(ended);
                lookAhead(ended.startedAt);
            } else {
                deliver(ended, result);
            }
        } catch (RuntimeException bug) {
            log.error("Cannot respond to the receivers waiting on a claim", bug);
        }
        synchronized (this) {
            claim = null;
        }
        endExpiredWaits();
        claimIfDue();
    }

    /** The result has no entry for receivers that the claim did not get to. They stay due. */
    private void deliver(Claim ended, ClaimResult result) {
        List<List<Delivery>> deliveries = result.deliveriesByReceiver();
        OptionalLong lost = deliveries.stream()
                .filter(each -> !each.isEmpty())
                .mapToLong(each -> handover.lostMillis(ended, each))
                .max();
        boolean allAnswered = true;
        for (int i = 0; i < deliveries.size(); i++) {
            if (!deliveries.get(i).isEmpty()) {
                allAnswered &= answer(ended, ended.receivers.get(i), deliveries.get(i));
            }
        }
        if (lost.isPresent()) {
            handover.guard.recordLoss(lost.getAsLong());
            wasLate = !allAnswered;
        }
        if (allAnswered && deliveries.stream().anyMatch(List::isEmpty)) {
            sleep(ended);
            lookAhead(ended.startedAt);
        } else if (!allAnswered || deliveries.size() < ended.receivers.size()) {
            // Claims may keep being late, or spend a long time on dead letters and expired messages.
            long overdue = waitsOverAt() - MAX_OVERTIME_MILLIS;
            answerEmpty(removeReceivers(receiver -> receiver.tried && receiver.realDeadline <= overdue));
        } else if (deliveries.isEmpty()) {
            keepVisibleSince(ended);
        }
    }

    /**
     * Hands out a receiver's messages, unless it was canceled, its client has left, or the claim was late. That is
     * decided here, before the writer's next batch, which could dead-letter them if their timeout has ended.
     *
     * @return false if the receiver needs another claim
     */
    private boolean answer(Claim ended, Receiver receiver, List<Delivery> deliveries) {
        Handover.dismissIfGivenUp(receiver, deliveries);
        if (!receiver.answer.isDone() && (receiver.unreported || handover.isLate(ended, receiver, deliveries))) {
            markWakeUp(handover.release(receiver, deliveries));
            return false;
        }
        synchronized (this) {
            receivers.remove(receiver);
            deliveredCount += deliveries.size();
        }
        wakeAlarm.setNoLaterThan(deliveries.getFirst().receipt().visibleAt());
        handover.complete(ended, receiver, deliveries);
        return true;
    }

    /**
     * New receivers get the error, including those that the claim had no room for. A long poll that has already slept
     * goes back to sleep, and is woken again soon. An outdated queue is not an error: the claim has just found nothing.
     */
    private void fail(Claim ended, Throwable failure) {
        if (!(failure instanceof QueueChangedException)) {
            failNewReceivers(ended, failure);
        }
        keepVisibleSince(ended);
        sleep(ended);
        wakeAlarm.setNoLaterThan(clock.now() + RETRY_AFTER_FAILURE_MILLIS);
    }

    private void failNewReceivers(Claim ended, Throwable failure) {
        removeReceivers(receiver -> receiver.arrival <= ended.tick && !hasSlept(receiver))
                .forEach(receiver -> receiver.answer.completeExceptionally(failure));
    }

    /** Leaves it to the next claim to lower the watermarks, because this one may not have read anything. */
    private synchronized void keepVisibleSince(Claim ended) {
        visibleSince = Math.min(visibleSince, ended.visibleSince);
    }

    // Sleeping

    /** Puts all receivers to sleep that were due when a claim began, and answers those whose wait was over by then. */
    private void sleep(Claim empty) {
        synchronized (this) {
            lastEmpty = empty.tick;
        }
        answerEmpty(removeReceivers(receiver -> hasSlept(receiver) && receiver.deadline <= empty.startedAt));
    }

    /** Asks when the next hidden message becomes visible, unless that is known or nobody is waiting. */
    private void lookAhead(long after) {
        synchronized (this) {
            if (lookedAhead || receivers.isEmpty()) {
                return;
            }
            lookedAhead = true;
        }
        CompletableFuture<?> found = context.messageStore
                .nextVisible(List.of(window(after, after + LOOK_AHEAD_MILLIS)))
                .thenAccept(next -> {
                    // If it is already visible, another server held its lock during the claim.
                    wakeAlarm.setNoLaterThan(Math.max(next.getFirst(), clock.now() + RETRY_AFTER_LOCK_MILLIS));
                });
        failures.watch(found, "Cannot find out when the next message becomes visible");
    }

    /** The span in which to look for messages of this list, in epoch milliseconds on the account's clock. */
    VisibilityWindow window(long after, long until) {
        Queue from = queue;
        return new VisibilityWindow(from, key.consumerGroupIn(from).id(), key.channel, after, until);
    }

    /**
     * Answers the receivers whose wait is over in real time, and sets the alarms for the others. If the account's clock
     * has been moved forward, the earlier deadline is a wake-up, so that the receiver first gets what became visible.
     */
    void endExpiredWaits() {
        List<Receiver> expired;
        synchronized (this) {
            long over = waitsOverAt();
            expired = remove(receivers, receiver -> mayEnd(receiver) && receiver.realDeadline <= over);
            long lead = clock.now() - realClock.now();
            long deadline = NEVER;
            long earlyDeadline = NEVER;
            for (Receiver receiver : receivers) {
                if (mayEnd(receiver)) {
                    deadline = Math.min(deadline, receiver.realDeadline);
                    if (!isDue(receiver) && receiver.deadline - lead < receiver.realDeadline - SAME_TIME_MILLIS) {
                        earlyDeadline = Math.min(earlyDeadline, receiver.deadline);
                    }
                }
            }
            deadlineAlarm.setNoLaterThan(deadline);
            wakeAlarm.setNoLaterThan(earlyDeadline);
        }
        answerEmpty(expired);
    }

    /** The latest real deadline that has passed. When the server is stopping, all have. */
    private long waitsOverAt() {
        return context.isDraining.getAsBoolean() ? NEVER : realClock.now();
    }

    /** Whether it can be answered without messages: a claim has found none for it, and none is running for it. */
    private boolean mayEnd(Receiver receiver) {
        return hasSlept(receiver) && (claim == null || !claim.receivers.contains(receiver));
    }

    /** Answers the receivers whose clients have disconnected. */
    void endAbandonedWaits() {
        answerEmpty(removeReceivers(receiver -> mayEnd(receiver) && hasLeft(receiver)));
    }

    /** Gives all receivers an empty answer. A running claim finds them gone. */
    void endAllWaits() {
        answerEmpty(removeReceivers(_ -> true));
    }

    /** Fails all receivers, because the queue or the consumer group no longer exists, and cancels the alarms. */
    void close() {
        removeReceivers(_ -> true)
                .forEach(receiver -> receiver.answer.completeExceptionally(new QueueNotFoundException()));
        wakeAlarm.cancel();
        deadlineAlarm.cancel();
    }

    // For the test tools and the console

    /** See {@link ReceiverRegistry#endWaits}. */
    void endWaits(Predicate<Receive> chosen, Consumer<Receive> beforeAnswer) {
        List<Receiver> ended =
                removeReceivers(receiver -> mayEnd(receiver) && !isDue(receiver) && chosen.test(receiver.request));
        ended.forEach(receiver -> beforeAnswer.accept(receiver.request));
        answerEmpty(ended);
    }

    /** Wakes the receivers, and completes when each has the messages that are visible now or is asleep again. */
    CompletableFuture<?> serve() {
        CompletableFuture<CompletableFuture<?>> passed = new CompletableFuture<>();
        synchronized (this) {
            markWakeUp(NEVER);
            barriers.add(new Barrier(ticks, passed));
        }
        claimIfDue();
        return passed.thenCompose(answered -> answered);
    }

    private boolean isPassed(Barrier barrier) {
        return lastEmpty >= barrier.tick || receivers.stream().allMatch(receiver -> receiver.arrival > barrier.tick);
    }

    Key key() {
        return key;
    }

    Queue queue() {
        return queue;
    }

    synchronized int size() {
        return receivers.size();
    }

    synchronized List<Receive> requests() {
        return receivers.stream().map(receiver -> receiver.request).toList();
    }

    /** The number of messages delivered so far. */
    synchronized long deliveredCount() {
        return deliveredCount;
    }

    /** Whether it is empty, and no receiver has arrived for a while. */
    synchronized boolean isIdle() {
        return receivers.isEmpty()
                && claim == null
                && realClock.now() - lastArrivalAt >= (wasLate ? IDLE_AFTER_LATE_CLAIM_MILLIS : IDLE_MILLIS);
    }

    private synchronized Claim currentClaim() {
        return Objects.requireNonNull(claim);
    }

    private synchronized List<Receiver> removeReceivers(Predicate<Receiver> condition) {
        return remove(receivers, condition);
    }

    private static <T> List<T> remove(Collection<T> from, Predicate<T> condition) {
        List<T> removed = new ArrayList<>(0);
        from.removeIf(each -> condition.test(each) && removed.add(each));
        return removed;
    }

    private static void answerEmpty(List<Receiver> ended) {
        ended.forEach(receiver -> receiver.answer.complete(List.of()));
    }
}
