package dev.polyqueue.engine.message;

import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.message.Receiver.State;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Alarms;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.Clocks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The receivers of one consumer group, or of one of its channels, which are served in order of arrival. At most one
 * claim runs at a time, and this object is its callback. Receivers that arrive or are woken meanwhile are served by the
 * next claim.
 */
final class ConsumerGroupReceivers implements Claim {

    private static final int MAX_PER_CLAIM = 256;
    private static final long IDLE_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 5;
    /** If the two deadlines of a receiver differ by less, one alarm is enough. */
    private static final long SAME_TIME_MILLIS = 10;

    /** How far to look ahead for hidden messages. {@link Receivers#poll} finds those that become visible later. */
    private static final long LOOK_AHEAD_MILLIS = 1_000;

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final String account;
    private final int consumerGroupId;
    private final @Nullable Channel channel;
    private final Receivers allReceivers;
    private final MessageStore store;
    private final DeliveryStore deliveryStore;
    private final Clock clock;
    private final Clock realClock;
    private final Alarms.Alarm alarm;
    private final Alarms.Alarm realAlarm;

    private final Set<Receiver> receivers = new LinkedHashSet<>();
    private final ClaimBarrier barrier = new ClaimBarrier();
    private List<Receiver> served = List.of();
    private volatile @Nullable DeadLetterTarget deadLetters;
    private Queue queue;
    private ConsumerGroup consumerGroup;
    private boolean claiming;
    /** Takes over the receivers when this object is retired; null while it is in use. */
    private @Nullable Consumer<Receiver> successor;

    /** The number of messages that became visible since the last claim began; {@link #MAX_PER_CLAIM} if unknown. */
    private int expected;
    /** The earliest visibility time of the messages that were reported since the last claim began. */
    private long visibleSince = UNKNOWN;
    /**
     * A lower bound for the time when the next hidden message becomes visible. Valid once {@link #lookedAhead} is set.
     */
    private long nextVisible = UNKNOWN;

    private boolean lookedAhead;
    private long lastRequestAt;
    /** The start time of the last claim that left no visible message behind. */
    private long emptyAt;

    private long lastUsed;

    private long deliveredCount;

    ConsumerGroupReceivers(
            Queue queue,
            ConsumerGroup consumerGroup,
            @Nullable Channel channel,
            Receivers allReceivers,
            MessageStore store,
            DeliveryStore deliveryStore,
            Alarms alarms,
            Clocks clocks) {
        this.queue = queue;
        this.consumerGroup = consumerGroup;
        this.account = queue.account();
        this.consumerGroupId = consumerGroup.id();
        this.channel = channel;
        this.allReceivers = allReceivers;
        this.store = store;
        this.deliveryStore = deliveryStore;
        this.clock = clocks.of(queue.account());
        this.realClock = clocks.service();
        this.alarm = alarms.create(clock, this::onAlarm);
        this.realAlarm = alarms.create(realClock, this::onAlarm);
        this.lastUsed = clock.now();
    }

    int consumerGroupId() {
        return consumerGroupId;
    }

    /** Returns the time window around now in which a poll looks for messages. */
    synchronized VisibilityWindow window(long pastMillis, long aheadMillis) {
        long now = clock.now();
        return new VisibilityWindow(queue, consumerGroupId, channel, Math.max(0, now - pastMillis), now + aheadMillis);
    }

    @Override
    public synchronized ConsumerGroup consumerGroup() {
        return consumerGroup;
    }

    @Override
    public synchronized Queue queue() {
        return queue;
    }

    synchronized int waiting() {
        return receivers.size();
    }

    /** The number of messages delivered so far. */
    synchronized long deliveries() {
        return deliveredCount;
    }

    synchronized List<Receive> requests() {
        return receivers.stream().map(Receiver::request).toList();
    }

    /** Takes over a changed queue and wakes the receivers, because a shorter delay may have made messages visible. */
    void updateQueue(Queue changed) {
        synchronized (this) {
            queue = changed;
            consumerGroup = changed.consumerGroup(consumerGroupId).orElse(consumerGroup);
        }
        wake(0);
    }

    /** Adds a receiver. Returns false if this object is retired, so that the caller must look up its replacement. */
    boolean add(Receiver receiver, Queue current, ConsumerGroup definition) {
        synchronized (this) {
            if (successor != null) {
                return false;
            }
            receivers.add(receiver);
            queue = current;
            consumerGroup = definition;
            if (receiver.state() == State.WAITING) {
                // Its consumer group got a new ID, under which messages may already have arrived.
                expected = MAX_PER_CLAIM;
            }
            if (!startClaim()) {
                return true;
            }
        }
        claim();
        return true;
    }

    /** Wakes the receivers when a message becomes visible at the given time, or at once if that time has passed. */
    void scheduleWakeup(long visibleAt) {
        synchronized (this) {
            if (visibleAt > clock.now()) {
                sleepUntil(visibleAt);
                return;
            }
            expected++;
            visibleSince = Math.min(visibleSince, visibleAt);
            if (!startClaim()) {
                return;
            }
        }
        claim();
    }

    /** Wakes the receivers because messages may have become visible at an unknown time. */
    void wake() {
        wake(UNKNOWN);
    }

    /** Wakes the receivers because messages may have become visible at the given time or later. */
    void wake(long since) {
        if (prepareWake(since)) {
            claim();
        }
    }

    /** Returns whether the caller must request a claim, like {@link #startClaim}. */
    private synchronized boolean prepareWake(long since) {
        expected = MAX_PER_CLAIM;
        visibleSince = Math.min(visibleSince, since);
        lookedAhead = false;
        return startClaim();
    }

    /** Claims again. Completes when the receivers that are waiting now have the messages that are visible now. */
    CompletableFuture<?> serve() {
        CompletableFuture<?> delivered;
        boolean claim;
        synchronized (this) { // one step: if the last receiver left in between, no claim would end the wait
            delivered = barrier.await(receivers.size());
            claim = prepareWake(UNKNOWN);
        }
        if (claim) {
            claim();
        }
        return delivered;
    }

    /**
     * Marks a claim as running; the caller must then call {@link #claim} outside the lock. Returns false if nobody is
     * waiting, or if a claim is already running. In that case {@link #next} decides whether another one follows.
     */
    private boolean startClaim() {
        if (claiming || receivers.isEmpty()) {
            return false;
        }
        claiming = true;
        return true;
    }

    /** Runs the claim that {@link #startClaim} has prepared. While the account is paused, it finds nothing. */
    private void claim() {
        if (!allReceivers.isPaused(account)) {
            deliveryStore.claim(this);
            return;
        }
        ClaimRequest request = request();
        if (request != null) {
            claimed(Collections.nCopies(request.limits().length, List.of()));
        }
    }

    @Override
    public synchronized @Nullable ClaimRequest request() {
        served = chooseReceivers();
        expected = 0;
        lastRequestAt = clock.now();
        if (served.isEmpty()) {
            claiming = false;
            barrier.stop();
            return null;
        }
        barrier.begin();
        int[] limits = served.stream().mapToInt(Receiver::limit).toArray();
        deadLetters = null;
        long since = visibleSince;
        visibleSince = UNKNOWN;
        Queue from = queue;
        ConsumerGroup of = consumerGroup;
        return new ClaimRequest(
                from,
                of,
                channel,
                limits,
                served.get(0).request().maxBytes(),
                served.get(0).visibilityTimeout(),
                () -> deadLetters = allReceivers.deadLetterTarget(from, of),
                since);
    }

    /**
     * Chooses the receivers for the next claim: all new ones, and as many waiting ones as messages are expected. They
     * must all have the same visibility timeout. Receivers whose clients have disconnected are removed.
     */
    private List<Receiver> chooseReceivers() {
        List<Receiver> chosen = new ArrayList<>();
        int total = 0;
        for (Iterator<Receiver> each = receivers.iterator(); each.hasNext() && total < MAX_PER_CLAIM; ) {
            Receiver receiver = each.next();
            boolean wanted = receiver.state() == State.NEW || total < expected;
            boolean fits = chosen.isEmpty()
                    || (receiver.visibilityTimeout() == chosen.get(0).visibilityTimeout()
                            && total + receiver.limit() <= MAX_PER_CLAIM);
            if (wanted && fits) {
                if (receiver.isCallerWaiting()) {
                    total += receiver.limit();
                    chosen.add(receiver);
                } else {
                    each.remove();
                    receiver.future().complete(List.of()); // a client that only seems gone gets an answer
                }
            }
        }
        chosen.forEach(receiver -> receiver.enter(State.CLAIMING));
        return chosen;
    }

    @Override
    public synchronized boolean isWanted() {
        return served.stream().allMatch(Receiver::isCallerWaiting);
    }

    @Override
    public void committed(List<List<Delivery>> deliveriesByReceiver) {
        List<Receiver> claimedFor;
        synchronized (this) {
            claimedFor = served;
        }
        for (int i = 0; i < deliveriesByReceiver.size(); i++) {
            if (!deliveriesByReceiver.get(i).isEmpty()) {
                allReceivers.observer().received(claimedFor.get(i).request(), deliveriesByReceiver.get(i));
            }
        }
    }

    @Override
    public void claimed(List<List<Delivery>> deliveriesByReceiver) {
        long now = clock.now();
        long realNow = realClock.now();
        List<Runnable> answers = new ArrayList<>();
        Runnable next;
        synchronized (this) {
            boolean full = true;
            for (int i = 0; i < served.size(); i++) {
                Receiver receiver = served.get(i);
                if (i >= deliveriesByReceiver.size() && !receiver.isOverdue(realNow) && !allReceivers.isDraining()) {
                    receiver.enter(State.NEW); // the claim has stopped before its turn
                    continue;
                }
                List<Delivery> deliveries = i < deliveriesByReceiver.size() ? deliveriesByReceiver.get(i) : List.of();
                full &= deliveries.size() == receiver.limit();
                receiver.enter(State.WAITING);
                if (!deliveries.isEmpty() || receiver.isOver(now, realNow) || allReceivers.isDraining()) {
                    receivers.remove(receiver);
                    answers.add(() -> answer(receiver, deliveries));
                    deliveredCount += deliveries.size();
                }
                if (!deliveries.isEmpty()) {
                    sleepUntil(now + receiver.visibilityTimeout());
                }
            }
            full = full || mayHaveReachedMaxBytes(deliveriesByReceiver);
            if (full) {
                expected = MAX_PER_CLAIM;
            } else {
                emptyAt = lastRequestAt;
            }
            served = List.of();
            lastUsed = now;
            next = next();
            barrier.end(full, claiming);
        }
        deliveriesByReceiver.forEach(this::scheduleDeadLetterWakeups);
        next.run();
        answers.forEach(Runnable::run);
        synchronized (this) {
            barrier.delivered();
        }
    }

    /** Whether the size limit may have made the claim leave visible messages, which other receivers must then get. */
    private boolean mayHaveReachedMaxBytes(List<List<Delivery>> deliveriesByReceiver) {
        long maxBytes = served.get(0).request().maxBytes();
        if (maxBytes == Receive.ANY_SIZE) {
            return false;
        }
        long bytes = 0;
        for (List<Delivery> deliveries : deliveriesByReceiver) {
            for (Delivery delivery : deliveries) {
                byte[] attributes = PackedAttributes.pack(delivery.message().attributes());
                bytes += delivery.message().body().length + (attributes == null ? 0 : attributes.length);
            }
        }
        return bytes > maxBytes / 2;
    }

    /**
     * Schedules a wakeup of the dead-letter group for each message that was just delivered for the last time. The
     * message can move there when its visibility timeout ends.
     */
    private void scheduleDeadLetterWakeups(List<Delivery> deliveries) {
        DeadLetterTarget target = deadLetters;
        if (target == null || target.source() != null) {
            return;
        }
        for (Delivery delivery : deliveries) {
            if (delivery.receiveCount() >= target.maxReceiveCount()) {
                Receipt receipt = delivery.receipt();
                allReceivers.scheduleWakeup(target.consumerGroupId(), receipt.bucket(), receipt.visibleAt());
            }
        }
    }

    @Override
    public void failed(RuntimeException failure) {
        List<Receiver> failing;
        Runnable next;
        synchronized (this) {
            // If the claim has not even begun, the server is stopping or has no database: then all receivers fail.
            failing = served.isEmpty() ? List.copyOf(receivers) : served;
            served = List.of();
            failing.forEach(receivers::remove);
            visibleSince = 0; // the next claim must find the messages that this claim has missed
            next = next();
            barrier.stop();
        }
        failing.forEach(receiver -> receiver.future().completeExceptionally(failure));
        next.run();
    }

    @Override
    public void deadLettered() {
        allReceivers.wake(Objects.requireNonNull(deadLetters).consumerGroupId(), lastRequestAt);
    }

    /** Fails all waiting receivers because the queue or the consumer group no longer exists. */
    void close() {
        retire(receiver -> receiver.future().completeExceptionally(new QueueNotFoundException()));
    }

    /**
     * Retires this object and hands over its receivers; those served by a running claim are handed over when it ends.
     */
    void retire(Consumer<Receiver> newSuccessor) {
        List<Receiver> remaining;
        synchronized (this) {
            successor = newSuccessor;
            barrier.stop();
            remaining = remove(receiver -> receiver.state() != State.CLAIMING);
        }
        remaining.forEach(newSuccessor);
    }

    /** Answers the waiting receivers whose clients seem to have disconnected with an empty list. */
    void endAbandonedWaits() {
        List<Receiver> ended;
        synchronized (this) {
            ended = remove(receiver -> receiver.state() == State.WAITING && !receiver.isCallerWaiting());
        }
        ended.forEach(receiver -> receiver.future().complete(List.of()));
    }

    /** Answers the waiting receivers with an empty list. The others are answered after their next claim. */
    void drain() {
        endWaits(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /**
     * Answers the waiting receivers whose wait is over with an empty list. If the clock was moved beyond the end of a
     * wait, messages may have become visible, and the receiver gets them first.
     */
    private void endWaits(long now, long realNow) {
        List<Receiver> ended;
        synchronized (this) {
            ended = remove(receiver -> receiver.state() == State.WAITING
                    && (receiver.realDeadline() <= realNow || receiver.deadline() <= Math.min(now, emptyAt)));
        }
        ended.forEach(receiver -> receiver.future().complete(List.of()));
    }

    private List<Receiver> remove(Predicate<Receiver> condition) {
        List<Receiver> removed = receivers.stream().filter(condition).toList();
        removed.forEach(receivers::remove);
        return removed;
    }

    synchronized boolean retireIfIdle() {
        if (!receivers.isEmpty() || claiming || clock.now() - lastUsed < IDLE_MILLIS) {
            return false;
        }
        successor = receiver -> {};
        return true;
    }

    /** Decides what follows a claim and sets {@link #claiming}. Returns what to do outside the lock. */
    private Runnable next() {
        if (successor != null) {
            claiming = false;
            Consumer<Receiver> to = successor;
            List<Receiver> remaining = remove(receiver -> true);
            return () -> remaining.forEach(to);
        }
        boolean anyNew = receivers.stream().anyMatch(receiver -> receiver.state() == State.NEW);
        claiming = anyNew || (expected > 0 && !receivers.isEmpty());
        if (!claiming && !receivers.isEmpty()) {
            lookAhead();
        }
        setAlarm();
        return claiming ? this::claim : () -> {};
    }

    /** Runs when the next delivery becomes visible or a receiver's wait is over. */
    private void onAlarm() {
        long now = clock.now();
        endWaits(now, realClock.now());
        boolean claim;
        synchronized (this) {
            if (nextVisible <= now) {
                nextVisible = UNKNOWN;
                lookedAhead = false;
                expected = MAX_PER_CLAIM;
            }
            if (receivers.stream().anyMatch(receiver -> isLate(receiver, now))) {
                expected = MAX_PER_CLAIM;
            }
            claim = expected > 0 && startClaim();
            setAlarm();
        }
        if (claim) {
            claim();
        }
    }

    /** Whether the clock was moved beyond the end of a receiver's wait. */
    private static boolean isLate(Receiver receiver, long now) {
        return receiver.state() == State.WAITING && receiver.deadline() <= now;
    }

    private void sleepUntil(long visibleAt) {
        if (visibleAt < nextVisible) {
            nextVisible = visibleAt;
            setAlarm();
        }
    }

    private void setAlarm() {
        if (receivers.isEmpty()) {
            return;
        }
        long now = clock.now();
        long deadline = Long.MAX_VALUE;
        long realDeadline = Long.MAX_VALUE;
        for (Receiver receiver : receivers) {
            if (receiver.state() == State.WAITING) { // the alarm is set again for the others after their claim
                deadline = claiming && isLate(receiver, now) ? deadline : Math.min(deadline, receiver.deadline());
                realDeadline = Math.min(realDeadline, receiver.realDeadline());
            }
        }
        alarm.setNoLaterThan(Math.min(nextVisible, deadline));
        if (clock.realMillisUntil(deadline) - realClock.realMillisUntil(realDeadline) > SAME_TIME_MILLIS) {
            realAlarm.setNoLaterThan(realDeadline);
        }
    }

    private void lookAhead() {
        if (!lookedAhead) {
            lookedAhead = true;
            long until = lastRequestAt + LOOK_AHEAD_MILLIS;
            List<VisibilityWindow> windows = new ArrayList<>(
                    List.of(new VisibilityWindow(queue, consumerGroupId, channel, lastRequestAt, until)));
            // A message may move to a dead-letter group once its last visibility timeout in the consumer group is over.
            if (consumerGroup.deadLettersOf() != null) {
                queue.consumerGroup(consumerGroup.deadLettersOf())
                        .ifPresent(source ->
                                windows.add(new VisibilityWindow(queue, source.id(), channel, lastRequestAt, until)));
            }
            store.nextVisible(windows).thenAccept(next -> handleNextVisible(Collections.min(next)));
        }
    }

    /**
     * Handles the result of a poll.
     *
     * @param visibleAt when the next message becomes visible; {@link Long#MAX_VALUE} if that is not known
     */
    void polled(long visibleAt) {
        if (visibleAt <= clock.now()) {
            wake(visibleAt);
        } else {
            handleNextVisible(visibleAt);
        }
    }

    /** @param visibleAt when the next delivery becomes visible, {@link Long#MAX_VALUE} if that is not known */
    private synchronized void handleNextVisible(long visibleAt) {
        if (visibleAt < Long.MAX_VALUE) {
            // If it is already visible, the claim missed it because another server held its lock: retry a little later.
            sleepUntil(Math.max(visibleAt, clock.now() + RETRY_MILLIS));
        }
    }

    /**
     * Completes a receive. If it was cancelled meanwhile, its messages are made visible again, unless somebody else has
     * received them since.
     */
    private void answer(Receiver receiver, List<Delivery> deliveries) {
        if (!receiver.future().complete(deliveries) && !deliveries.isEmpty()) {
            List<VisibilityChange> back = deliveries.stream()
                    .map(delivery -> new VisibilityChange(delivery.receipt(), 0))
                    .toList();
            long since = clock.now();
            Queue from = queue();
            deliveryStore
                    .changeVisibility(
                            from,
                            back,
                            ReceiptRule.IN_FLIGHT,
                            settled -> allReceivers.observer().visibilityChanged(from, back, settled))
                    .thenRun(() -> wake(since));
        }
    }
}
