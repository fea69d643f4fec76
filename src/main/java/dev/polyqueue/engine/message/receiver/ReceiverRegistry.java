package dev.polyqueue.engine.message.receiver;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.message.store.VisibilityWindow;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueListener;
import dev.polyqueue.engine.queue.WakeupNotifier;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Keeps this server's {@link WaitList}s, and wakes them. A waiting receiver holds no thread and no database connection.
 * It is woken:
 *
 * <ul>
 *   <li>after a commit that has made messages visible, by {@link #wake} or {@link #wakeAt};
 *   <li>by its list's alarm, when a hidden message becomes visible;
 *   <li>by a notification from another server, or by {@link #poll} if that was lost;
 *   <li>when its queue changes, or its account's clock is moved.
 * </ul>
 */
@Component
public final class ReceiverRegistry implements QueueListener {

    private static final FailureLog failures = new FailureLog(ReceiverRegistry.class);

    private static final long RECENT_MILLIS = 2_000;

    /** How old a notification's message can be: longer than its transaction, plus a difference between two clocks. */
    private static final long NOTIFIED_MILLIS = 30_000;

    private static final Pacing FULL_POLL_PACING =
            Pacing.times(50).atLeast(Duration.ofSeconds(10)).atMost(Duration.ofSeconds(20));

    private final MessageStore store;
    private final QueueCache queues;
    private final WakeupNotifier wakeupNotifier;
    private final ClockRegistry clocks;
    private final WaitList.Context context;

    /** By queue ID. Receivers are added, and lists removed, inside {@code compute}, so no removed list gets one. */
    private final Map<Long, Map<WaitList.Key, WaitList>> listsByQueue = new ConcurrentHashMap<>();

    /** The paused accounts, each with the number of callers that have paused it. */
    private final Map<String, Integer> paused = new ConcurrentHashMap<>();

    /**
     * The notifications since a queue's running query began, including its own. The later ones share one more query.
     */
    private final Map<Long, Integer> notificationsByQueue = new ConcurrentHashMap<>();

    private volatile long fullPollDue = System.nanoTime();
    private volatile boolean draining;

    public ReceiverRegistry(
            MessageStore store,
            DeliveryStore deliveryStore,
            QueueCache queues,
            WakeupNotifier wakeupNotifier,
            AlarmScheduler alarms,
            ClockRegistry clocks,
            MessageObserver observer) {
        this.store = store;
        this.queues = queues;
        this.wakeupNotifier = wakeupNotifier;
        this.clocks = clocks;
        this.context = new WaitList.Context(
                queues,
                store,
                deliveryStore,
                observer,
                alarms,
                clocks,
                paused::containsKey,
                () -> draining,
                this::wake);
        clocks.onChange(changed ->
                all().filter(list -> changed.test(list.queue().account())).forEach(WaitList::wake));
        wakeupNotifier.onMessagesAvailable(this::onNotification);
    }

    /**
     * Claims messages for a request, together with the others on its {@link WaitList}. The future completes when there
     * are messages, or with an empty list when the wait is over. If the server has no room for another long poll, it
     * fails with {@link OverloadedException} instead of waiting, so that clients back off.
     */
    public CompletableFuture<List<Delivery>> claimOrWait(Receive receive) {
        boolean noRoom = receive.waitMillis() > 0 && !receive.caller().mayWait();
        WaitList.Key key = new WaitList.Key(receive.consumerGroup().name(), receive.channel(), receive.onlyNew());
        CompletableFuture<List<Delivery>> answer = new CompletableFuture<>();
        AtomicReference<WaitList> joined = new AtomicReference<>();
        listsByQueue.compute(receive.queue().id(), (_, known) -> {
            Map<WaitList.Key, WaitList> lists = known == null ? new ConcurrentHashMap<>() : known;
            WaitList list = lists.computeIfAbsent(key, _ -> new WaitList(receive.queue(), key, context));
            list.add(receive, noRoom ? 0 : receive.waitMillis(), answer);
            joined.set(list);
            return lists;
        });
        Objects.requireNonNull(joined.get()).claimIfDue();
        return noRoom ? answer.thenApply(ReceiverRegistry::throttleIfEmpty) : answer;
    }

    private static List<Delivery> throttleIfEmpty(List<Delivery> deliveries) {
        if (deliveries.isEmpty()) {
            throw new OverloadedException();
        }
        return deliveries;
    }

    /**
     * Wakes a consumer group's receivers, on all servers. Call it after the commit.
     *
     * @param since the earliest time at which the committed messages became visible, in epoch milliseconds
     */
    public void wake(Queue queue, ConsumerGroup consumerGroup, long since) {
        listsOf(queue.id()).stream()
                .filter(list -> list.key().consumerGroup().equals(consumerGroup.name()))
                .forEach(list -> list.wake(since));
        wakeupNotifier.notifyMessagesAvailable(queue.id());
    }

    /**
     * Like {@link #wake}, for one message whose bucket and visibility time are known. That time may be in the future.
     */
    public void wakeAt(Queue queue, ConsumerGroup consumerGroup, int bucket, long visibleAt) {
        for (WaitList list : listsOf(queue.id())) {
            Channel channel = list.key().channel();
            if (list.key().consumerGroup().equals(consumerGroup.name())
                    && (channel == null || channel.bucket() == bucket)) {
                list.wakeAt(visibleAt);
            }
        }
        wakeupNotifier.notifyMessagesAvailable(queue.id());
    }

    /**
     * A notification names only the queue. If receivers wait for several of its channels or consumer groups, one query
     * finds out which have messages, instead of a claim for each.
     */
    private void onNotification(long queueId) {
        List<WaitList> waiting =
                listsOf(queueId).stream().filter(list -> list.size() > 0).toList();
        if (waiting.size() <= 1) {
            listsOf(queueId).forEach(WaitList::wake);
        } else if (notificationsByQueue.merge(queueId, 1, Integer::sum) == 1) {
            // If the query fails, the next poll finds the messages
            CompletableFuture<?> woken = wakeThoseWithMessages(waiting, now -> now - NOTIFIED_MILLIS)
                    .whenComplete((_, _) -> {
                        if (Objects.requireNonNull(notificationsByQueue.remove(queueId)) > 1) {
                            onNotification(queueId);
                        }
                    });
            failures.watch(woken, "Cannot look for the messages of waiting receivers");
        }
    }

    /**
     * Polls for the messages of all waiting receivers, in case a notification was lost. It finds those that are visible
     * or will be within two seconds. Most polls look back only that far too, because older parts of the index may be
     * full of dead entries.
     */
    @Scheduled(fixedDelay = 500)
    public void poll() {
        // A receive that looked up its queue before a purge may have arrived after it.
        all().filter(list -> list.size() > 0)
                .map(WaitList::queue)
                .forEach(known -> queues.cached(known.key()).ifPresent(current -> changedSince(known, current)));
        List<WaitList> waiting = all().filter(list -> list.size() > 0).toList();
        if (waiting.isEmpty()) {
            return;
        }
        long startedAt = System.nanoTime();
        boolean fullPoll = startedAt - fullPollDue >= 0;
        CompletableFuture<?> woken = wakeThoseWithMessages(waiting, now -> fullPoll ? 0 : now - RECENT_MILLIS)
                .thenRun(() -> {
                    if (fullPoll) {
                        fullPollDue = startedAt + FULL_POLL_PACING.pauseNanos(System.nanoTime() - startedAt);
                    }
                });
        failures.watch(woken, "Cannot look for the messages of waiting receivers");
    }

    /** @param lookBack gives the earliest visibility time to look for, from the account's current time */
    private CompletableFuture<?> wakeThoseWithMessages(List<WaitList> waiting, LongUnaryOperator lookBack) {
        List<VisibilityWindow> windows = waiting.stream()
                .map(list -> {
                    long now = clocks.now(list.queue().account());
                    return list.window(lookBack.applyAsLong(now), now + RECENT_MILLIS);
                })
                .toList();
        return store.nextVisible(windows).thenAccept(next -> {
            for (int i = 0; i < next.size(); i++) {
                waiting.get(i).wakeAt(next.get(i));
            }
        });
    }

    /** Frees the connections of clients that have left, and forgets idle lists. Claims check for themselves. */
    @Scheduled(fixedDelay = 2_000)
    public void endAbandonedWaits() {
        all().forEach(list -> {
            list.endAbandonedWaits();
            closeIf(list, WaitList::isIdle);
        });
    }

    /** A restore brings back messages at any position. */
    @EventListener(DatabaseReplacedEvent.class)
    void makeNextPollFull() {
        fullPollDue = System.nanoTime();
    }

    /** Ends all current and future waits, because the server is about to stop. */
    public void drain() {
        draining = true;
        all().forEach(WaitList::endExpiredWaits);
    }

    /** Passes a changed queue on to its receivers, and fails those whose consumer group no longer exists. */
    @Override
    public void changed(Queue queue) {
        for (WaitList list : listsOf(queue.id())) {
            if (queue.consumerGroup(list.key().consumerGroup()).isPresent()) {
                list.follow(queue);
                list.claimIfDue();
            } else {
                closeIf(list, outdated -> queues.supersedes(queue, outdated.queue()));
            }
        }
    }

    @Override
    public void consumerGroupsReplaced(Queue before, Queue after) {
        if (before.id() == after.id()) {
            changed(after);
        } else {
            deleted(before);
        }
    }

    /** Fails the receivers of a deleted queue. */
    @Override
    public void deleted(Queue queue) {
        listsOf(queue.id()).forEach(list -> closeIf(list, _ -> true));
    }

    /** Applies the changes of other servers to the queues that have receivers on this server. */
    @Override
    public void someChanged() {
        all().map(WaitList::queue)
                .forEach(known -> queues.find(known.key())
                        .ifPresentOrElse(current -> changedOrReplaced(known, current), () -> deleted(known)));
    }

    /** A receiver may have asked for the new queue, and been given the cached old one, so it must not fail. */
    private void changedOrReplaced(Queue known, Queue current) {
        if (current.id() == known.id()) {
            changedSince(known, current);
        } else {
            listsOf(known.id()).forEach(WaitList::endAllWaits);
            deleted(known);
        }
    }

    private void changedSince(Queue known, Queue current) {
        if (queues.supersedes(current, known)) {
            changed(current);
        }
    }

    private void closeIf(WaitList list, Predicate<WaitList> condition) {
        AtomicBoolean removed = new AtomicBoolean();
        listsByQueue.computeIfPresent(list.queue().id(), (_, lists) -> {
            removed.set(condition.test(list) && lists.remove(list.key(), list));
            return lists.isEmpty() ? null : lists;
        });
        if (removed.get()) {
            list.close();
        }
    }

    /** Completes when the account's waiting receivers have the messages that are visible now. */
    public CompletableFuture<?> serve(String account) {
        return CompletableFuture.allOf(ofAccount(account).map(WaitList::serve).toArray(CompletableFuture[]::new));
    }

    /**
     * Runs a task on the calling thread while deliveries for some accounts are paused. Their receivers keep waiting,
     * and other servers keep delivering.
     *
     * @param task starts when the running claims have ended
     */
    public <T> T whilePaused(Set<String> accounts, Supplier<T> task) {
        accounts.forEach(account -> paused.merge(account, 1, Integer::sum));
        try {
            accounts.forEach(account -> Futures.await(serve(account)));
            return task.get();
        } finally {
            accounts.forEach(this::resume);
        }
    }

    /** Whether {@link #whilePaused} is running for an account. */
    public boolean isPaused(String account) {
        return paused.containsKey(account);
    }

    private void resume(String account) {
        if (paused.computeIfPresent(account, (_, callers) -> callers > 1 ? callers - 1 : null) == null) {
            ofAccount(account).forEach(list -> list.wake(0));
        }
    }

    /** A number that changes whenever this server delivers a message of an account. */
    public long deliveries(String account) {
        return ofAccount(account).mapToLong(WaitList::deliveredCount).sum();
    }

    /** The number of waiting receivers. */
    public int waiting() {
        return all().mapToInt(WaitList::size).sum();
    }

    /** The requests that are waiting for a queue's messages. */
    public List<Receive> waiting(Queue queue) {
        return listsOf(queue.id()).stream()
                .flatMap(list -> list.requests().stream())
                .toList();
    }

    /** The requests that are waiting for an account's messages. */
    public List<Receive> waitingIn(String account) {
        return waitingIn(account::equals);
    }

    /** The requests that are waiting for the messages of some accounts. */
    public List<Receive> waitingIn(Predicate<String> accounts) {
        return all().filter(list -> accounts.test(list.queue().account()))
                .flatMap(list -> list.requests().stream())
                .toList();
    }

    /**
     * Gives some waiting requests an empty answer now. Leaves out those that a claim may be about to find messages for.
     *
     * @param chosen must be quick, because it runs under a lock
     */
    public void endWaits(Predicate<Receive> chosen, Consumer<Receive> beforeAnswer) {
        all().forEach(list -> list.endWaits(chosen, beforeAnswer));
    }

    private Collection<WaitList> listsOf(long queueId) {
        return listsByQueue.getOrDefault(queueId, Map.of()).values();
    }

    private Stream<WaitList> ofAccount(String account) {
        return all().filter(list -> list.queue().account().equals(account));
    }

    private Stream<WaitList> all() {
        return listsByQueue.values().stream().flatMap(lists -> lists.values().stream());
    }
}
