package dev.polyqueue.engine.message;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueListener;
import dev.polyqueue.engine.queue.Wakeups;
import dev.polyqueue.engine.time.Alarms;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Pacing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * All receivers that currently want messages, by consumer group. A waiting receiver holds no thread and no connection.
 * It is woken by a send on this server, by an alarm when the next hidden message becomes visible, or by a notification
 * or a poll if another server has stored a message.
 */
@Component
public final class Receivers implements QueueListener {

    private static final long RECENT_MILLIS = 2_000;
    private static final Pacing FULL_POLL_PACING =
            Pacing.times(50).atLeast(Duration.ofSeconds(10)).atMost(Duration.ofSeconds(20));

    private record ChannelKey(int consumerGroupId, Channel channel) {}

    private final MessageStore store;
    private final DeliveryStore deliveryStore;
    private final QueueCache queues;
    private final DeadLetterGuard guard;
    private final Wakeups wakeups;
    private final Alarms alarms;
    private final Clocks clocks;
    private final MessageObserver observer;
    /** The receivers that accept any channel, by consumer group ID. */
    private final Map<Integer, ConsumerGroupReceivers> groups = new ConcurrentHashMap<>();
    /** Receivers that want one channel. */
    private final Map<ChannelKey, ConsumerGroupReceivers> byChannel = new ConcurrentHashMap<>();

    /** The paused accounts, each with the number of callers that have paused it. */
    private final Map<String, Integer> paused = new ConcurrentHashMap<>();

    private volatile long fullPollDue = System.nanoTime();
    private volatile boolean draining;

    public Receivers(
            MessageStore store,
            DeliveryStore deliveryStore,
            QueueCache queues,
            DeadLetterGuard guard,
            Wakeups wakeups,
            Alarms alarms,
            Clocks clocks,
            MessageObserver observer) {
        this.store = store;
        this.deliveryStore = deliveryStore;
        this.wakeups = wakeups;
        this.queues = queues;
        this.guard = guard;
        this.alarms = alarms;
        this.clocks = clocks;
        this.observer = observer;
        clocks.onChange(changed -> all().filter(
                        receivers -> changed.test(receivers.queue().account()))
                .forEach(ConsumerGroupReceivers::wake));
        wakeups.onMessagesAvailable(
                consumerGroupId -> receiversOf(consumerGroupId).forEach(ConsumerGroupReceivers::wake));
    }

    /**
     * Serves a request. The future completes when there are messages, or with an empty list when the wait is over. If
     * the server has no room for another long poll, it fails with {@link OverloadedException} instead of waiting, so
     * that clients back off.
     */
    public CompletableFuture<List<Delivery>> add(Receive receive) {
        long realNow = clocks.service().now(); // read first, so that its deadline is never the later one
        long now = clocks.now(receive.queue().account());
        boolean noRoom = receive.waitMillis() > 0 && !receive.caller().mayWait();
        Receiver receiver = new Receiver(receive, draining || noRoom ? 0 : receive.waitMillis(), now, realNow);
        add(receiver, receive.queue(), receive.consumerGroup());
        return noRoom ? receiver.future().thenApply(Receivers::throttleIfEmpty) : receiver.future();
    }

    private static List<Delivery> throttleIfEmpty(List<Delivery> deliveries) {
        if (deliveries.isEmpty()) {
            throw new OverloadedException();
        }
        return deliveries;
    }

    /** Frees the connections of clients that have left. Claims check for themselves, so this is not urgent. */
    @Scheduled(fixedDelay = 2_000)
    public void endAbandonedWaits() {
        all().forEach(ConsumerGroupReceivers::endAbandonedWaits);
    }

    /** Wakes the consumer group's receivers, on all servers, for a message that becomes visible at the given time. */
    public void scheduleWakeup(int consumerGroupId, int bucket, long visibleAt) {
        scheduleLocalWakeup(consumerGroupId, bucket, visibleAt);
        notifyOtherServers(consumerGroupId);
    }

    /** Like {@link #scheduleWakeup}, but only on this server. */
    void scheduleLocalWakeup(int consumerGroupId, int bucket, long visibleAt) {
        ConsumerGroupReceivers group = groups.get(consumerGroupId);
        if (group != null) {
            group.scheduleWakeup(visibleAt);
        }
        if (!byChannel.isEmpty()) {
            byChannel.forEach((single, receivers) -> {
                if (single.consumerGroupId == consumerGroupId && single.channel.bucket() == bucket) {
                    receivers.scheduleWakeup(visibleAt);
                }
            });
        }
    }

    /**
     * Wakes the consumer group's receivers, on all servers, because messages may have become visible at the given time
     * or later.
     */
    public void wake(int consumerGroupId, long since) {
        wakeLocal(consumerGroupId, since);
        notifyOtherServers(consumerGroupId);
    }

    /** Like {@link #wake}, but only on this server. */
    void wakeLocal(int consumerGroupId, long since) {
        receiversOf(consumerGroupId).forEach(receivers -> receivers.wake(since));
    }

    /** Wakes the consumer group's receivers on other servers. Must be called after the commit. */
    void notifyOtherServers(int consumerGroupId) {
        wakeups.notifyMessagesAvailable(consumerGroupId);
    }

    /** Completes when the account's waiting receivers have the messages that are visible now. */
    public CompletableFuture<?> serve(String account) {
        return CompletableFuture.allOf(
                ofAccount(account).map(ConsumerGroupReceivers::serve).toArray(CompletableFuture[]::new));
    }

    /**
     * Pauses deliveries for some accounts until a task has completed. Their receivers keep waiting, and other servers
     * keep delivering.
     *
     * @param task starts when the running claims have ended
     */
    public <T> CompletableFuture<T> whilePaused(Set<String> accounts, Supplier<CompletableFuture<T>> task) {
        accounts.forEach(account -> paused.merge(account, 1, Integer::sum));
        return CompletableFuture.allOf(accounts.stream().map(this::serve).toArray(CompletableFuture[]::new))
                .thenCompose(served -> task.get())
                .whenComplete((result, failure) -> accounts.forEach(this::resume));
    }

    private void resume(String account) {
        if (paused.computeIfPresent(account, (key, callers) -> callers > 1 ? callers - 1 : null) == null) {
            ofAccount(account).forEach(receivers -> receivers.wake(0));
        }
    }

    boolean isPaused(String account) {
        return paused.containsKey(account);
    }

    /** A number that changes whenever this server delivers a message of an account. */
    public long deliveries(String account) {
        return ofAccount(account).mapToLong(ConsumerGroupReceivers::deliveries).sum();
    }

    private Stream<ConsumerGroupReceivers> ofAccount(String account) {
        return all().filter(receivers -> receivers.queue().account().equals(account));
    }

    /** Fails the waiting receivers of a deleted queue. */
    @Override
    public void deleted(Queue queue) {
        for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {

            receiversOf(consumerGroup.id()).forEach(gone -> {
                forget(gone);
                gone.close();
            });
        }
    }

    /** Passes a changed queue on to its waiting receivers. */
    @Override
    public void changed(Queue queue) {
        for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {

            receiversOf(consumerGroup.id()).forEach(receivers -> receivers.updateQueue(queue));
        }
    }

    /**
     * Moves waiting receivers to the new IDs of their consumer groups, as after a purge. Fails the receivers of a
     * consumer group that no longer exists.
     */
    @Override
    public void consumerGroupsReplaced(Queue before, Queue after) {
        for (ConsumerGroup consumerGroup : before.allConsumerGroups()) {
            Optional<ConsumerGroup> current = after.consumerGroup(consumerGroup.name());
            if (current.isEmpty() || current.get().id() != consumerGroup.id()) {

                receiversOf(consumerGroup.id()).forEach(old -> {
                    forget(old);
                    if (current.isPresent()) {
                        old.retire(receiver -> add(receiver, after, current.get()));
                    } else {
                        old.close();
                    }
                });
            }
        }
    }

    /** Applies the changes of other servers to queues that have receivers on this server. */
    @Override
    public void someChanged() {
        all().forEach(receivers -> {
            Queue before = receivers.queue();
            Optional<Queue> current = queues.find(before.key()).filter(queue -> queue.id() == before.id());
            if (current.isEmpty()
                    || current.get()
                            .consumerGroup(receivers.consumerGroup().name())
                            .isEmpty()) {
                forget(receivers);
                receivers.close();
            } else {
                follow(before, current.get());
            }
        });
    }

    private void follow(Queue before, Queue current) {
        consumerGroupsReplaced(before, current);
        if (current.version() > before.version()) {
            changed(current);
        }
    }

    /**
     * Moves receivers that are waiting on an outdated consumer group ID. A receive that looked up its queue before a
     * purge can arrive after the others were moved, and would never get a message. The cache is enough, because any
     * send puts the current queue there.
     */
    private void catchUp(ConsumerGroupReceivers receivers) {
        Queue known = receivers.queue();
        queues.cached(known.key())
                .filter(current -> current.id() == known.id() && current.version() > known.version())
                .ifPresent(current -> follow(known, current));
    }

    /**
     * Polls for messages in all consumer groups with waiting receivers, in case a notification was lost. It finds
     * messages that are visible or will be within two seconds. Most polls look back only that far too, because older
     * parts of the index may be full of dead entries.
     *
     * <p>It also forgets consumer groups that have had no receivers for a minute.
     */
    @Scheduled(fixedDelay = 500)
    public void poll() {
        all().filter(receivers -> receivers.waiting() > 0).forEach(this::catchUp);
        List<ConsumerGroupReceivers> waiting = new ArrayList<>();
        all().forEach(receivers -> {
            if (receivers.waiting() > 0 && receivers.consumerGroup().isDeadLetterGroup()) {
                receivers.wake(); // messages move to a dead-letter group only during a claim on it
            } else if (receivers.waiting() > 0) {
                waiting.add(receivers);
            } else if (receivers.retireIfIdle()) {
                forget(receivers);
            }
        });
        if (!waiting.isEmpty()) {
            long startedAt = System.nanoTime();
            boolean fullPoll = startedAt - fullPollDue >= 0;
            List<VisibilityWindow> windows = waiting.stream()
                    .map(receivers -> receivers.window(fullPoll ? Long.MAX_VALUE : RECENT_MILLIS, RECENT_MILLIS))
                    .toList();
            store.nextVisible(windows).thenAccept(next -> {
                for (int i = 0; i < next.size(); i++) {
                    waiting.get(i).polled(next.get(i));
                }
                if (fullPoll) {
                    fullPollDue = startedAt + FULL_POLL_PACING.pauseNanos(System.nanoTime() - startedAt);
                }
            });
        }
    }

    /** Ends all current and future waits without messages, because the server is about to stop. */
    public void drain() {
        draining = true;
        all().forEach(ConsumerGroupReceivers::drain);
    }

    MessageObserver observer() {
        return observer;
    }

    /** Whether no receiver may wait any more. */
    boolean isDraining() {
        return draining;
    }

    /** The number of waiting receivers. */
    public int waiting() {
        return all().mapToInt(ConsumerGroupReceivers::waiting).sum();
    }

    /** The requests that wait for messages of a queue now. */
    public List<Receive> waiting(Queue queue) {
        return queue.allConsumerGroups().stream()
                .flatMap(consumerGroup -> receiversOf(consumerGroup.id()))
                .flatMap(receivers -> receivers.requests().stream())
                .toList();
    }

    /** The requests that wait for messages of an account now. */
    public List<Receive> waitingIn(String account) {
        return ofAccount(account)
                .flatMap(receivers -> receivers.requests().stream())
                .toList();
    }

    private void add(Receiver receiver, Queue queue, ConsumerGroup consumerGroup) {
        while (!receiversFor(queue, consumerGroup, receiver.request().channel()).add(receiver, queue, consumerGroup)) {
            Thread.onSpinWait(); // the consumer group receivers were just retired: look them up again
        }
    }

    private ConsumerGroupReceivers receiversFor(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        if (channel != null) {
            return byChannel.computeIfAbsent(
                    new ChannelKey(consumerGroup.id(), channel),
                    single -> create(queue, consumerGroup, single.channel));
        }
        ConsumerGroupReceivers known = groups.get(consumerGroup.id());
        return known != null
                ? known
                : groups.computeIfAbsent(consumerGroup.id(), id -> create(queue, consumerGroup, null));
    }

    private ConsumerGroupReceivers create(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return new ConsumerGroupReceivers(queue, consumerGroup, channel, this, store, deliveryStore, alarms, clocks);
    }

    /** Where a claim moves dead letters; null if it moves none. May block, like {@link DeadLetterTarget#of}. */
    @Nullable
    DeadLetterTarget deadLetterTarget(Queue queue, ConsumerGroup consumerGroup) {
        DeadLetterTarget target = DeadLetterTarget.of(queue, consumerGroup, queues);
        return target != null && guard.allows(queue, target.queue()) ? target : null;
    }

    private void forget(ConsumerGroupReceivers receivers) {
        groups.remove(receivers.consumerGroupId(), receivers);
        byChannel.values().remove(receivers);
    }

    private Stream<ConsumerGroupReceivers> all() {
        return Stream.concat(groups.values().stream(), byChannel.values().stream());
    }

    private Stream<ConsumerGroupReceivers> receiversOf(int consumerGroupId) {
        ConsumerGroupReceivers group = groups.get(consumerGroupId);
        Stream<ConsumerGroupReceivers> any = group == null ? Stream.empty() : Stream.of(group);
        return byChannel.isEmpty()
                ? any
                : Stream.concat(
                        any,
                        byChannel.values().stream()
                                .filter(receivers -> receivers.consumerGroupId() == consumerGroupId));
    }
}
