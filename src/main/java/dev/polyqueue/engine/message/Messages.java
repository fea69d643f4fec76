package dev.polyqueue.engine.message;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.EngineException.AttemptNotRepeatable;
import dev.polyqueue.engine.EngineException.QueueChanged;
import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.time.Clocks;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The use cases for messages. Calls return immediately. Their futures complete on a thread of the store, so dependent
 * actions must be short, and fail with {@link dev.polyqueue.engine.EngineException}. Results are in the order of the
 * request.
 */
public final class Messages {

    private static final int MAX_TRIES = 10;
    private static final CompletableFuture<?> READY = CompletableFuture.completedFuture(null);

    private final MessageStore store;
    private final Receivers receivers;
    private final Recipients recipients;
    private final QueueCache queues;
    private final Clocks clocks;
    private final MessageObserver observer;

    public Messages(
            MessageStore store,
            Receivers receivers,
            Recipients recipients,
            QueueCache queues,
            Clocks clocks,
            MessageObserver observer) {
        this.store = store;
        this.receivers = receivers;
        this.recipients = recipients;
        this.queues = queues;
        this.clocks = clocks;
        this.observer = observer;
    }

    /**
     * Runs a call that looks up a queue and sends to it. Repeats the call if another node has changed the queue in
     * between.
     */
    public static <T> CompletableFuture<T> onCurrentQueue(Supplier<CompletableFuture<T>> call) {
        return onCurrentQueue(call, MAX_TRIES);
    }

    private static <T> CompletableFuture<T> onCurrentQueue(Supplier<CompletableFuture<T>> call, int triesLeft) {
        return call.get()
                .exceptionallyCompose(
                        failure -> EngineException.causeOf(failure) instanceof QueueChanged && triesLeft > 1
                                ? onCurrentQueue(call, triesLeft - 1)
                                : CompletableFuture.failedFuture(failure));
    }

    /**
     * Stores messages in the given order, all or none; they are durable when the future completes. Fails with
     * {@link QueueChanged} if the given queue is outdated, see {@link #onCurrentQueue}.
     */
    public CompletableFuture<List<SentMessage>> send(Queue queue, List<NewMessage> messages) {
        return send(List.of(new Shipment(queue, messages)));
    }

    /**
     * Sends to several queues of the same kind; either all messages are stored or none. The results are in the order of
     * the shipments and, within each, of its messages.
     */
    public CompletableFuture<List<SentMessage>> send(List<Shipment> shipments) {
        List<List<ConsumerGroup>> groups = new ArrayList<>();
        for (Shipment shipment : shipments) {
            for (NewMessage message : shipment.messages()) {
                groups.add(recipients.of(shipment.queue(), message));
            }
        }
        return store.send(shipments, groups).whenComplete((sent, failure) -> {
            if (sent != null) {
                reportSent(shipments, groups, sent);
            } else if (EngineException.causeOf(failure) instanceof QueueChanged) {
                shipments.forEach(shipment -> queues.invalidate(shipment.queue()));
            }
        });
    }

    private void reportSent(List<Shipment> shipments, List<List<ConsumerGroup>> groups, List<SentMessage> sent) {
        int next = 0;
        for (Shipment shipment : shipments) {
            int begin = next;
            for (NewMessage message : shipment.messages()) {
                wakeReceivers(message, groups.get(next), sent.get(next));
                next++;
            }
            observer.sent(shipment.queue(), shipment.messages(), sent.subList(begin, next));
        }
    }

    private void wakeReceivers(NewMessage message, List<ConsumerGroup> groups, SentMessage sent) {
        if (!sent.duplicate()) {
            for (ConsumerGroup group : groups) {
                receivers.expect(group.id(), message.bucket(), sent.visibleAt());
            }
        }
    }

    /**
     * Receives messages; the list is empty if none arrived in time. Cancelling the future withdraws the request, unless
     * it has an attempt id.
     */
    public CompletableFuture<List<Delivery>> receive(Receive receive) {
        String attemptId = receive.queue().isFifo() ? receive.attemptId() : null;
        if (attemptId == null) {
            return receivers.add(receive);
        }
        return store.repeat(receive.queue(), receive.group(), attemptId, receive.visibilityTimeoutMillis())
                .thenCompose(attempt -> {
                    if (attempt instanceof Attempt.Repeated repeated) {
                        return CompletableFuture.completedFuture(repeated.deliveries());
                    }
                    if (attempt instanceof Attempt.NotRepeatable) {
                        return CompletableFuture.failedFuture(new AttemptNotRepeatable());
                    }
                    return receivers.add(receive).thenCompose(deliveries -> remember(receive, attemptId, deliveries));
                });
    }

    private CompletableFuture<List<Delivery>> remember(Receive receive, String attemptId, List<Delivery> deliveries) {
        if (deliveries.isEmpty()) {
            return CompletableFuture.completedFuture(deliveries);
        }
        List<Receipt> receipts = deliveries.stream().map(Delivery::receipt).toList();
        return store.remember(receive.queue(), receive.group(), attemptId, receipts)
                .thenApply(remembered -> deliveries);
    }

    public CompletableFuture<List<Settled>> delete(Queue queue, List<Receipt> receipts, ReceiptRule rule) {
        long startedAt = clocks.now(queue.account());
        return settle(queue, receipts, receipt -> receipt, rule, current -> store.delete(queue, current, rule))
                .whenComplete((settled, failure) -> {
                    if (settled != null) {
                        observer.deleted(queue, receipts, settled);
                    }
                    if (queue.isFifo()) {
                        receivers.wakeForSettled(queue.primary().id(), startedAt);
                    }
                });
    }

    /** Hides deliveries for a new visibility timeout, counted from now. */
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule) {
        long startedAt = clocks.now(queue.account());
        return settle(
                        queue,
                        changes,
                        VisibilityChange::receipt,
                        rule,
                        current -> store.changeVisibility(queue, current, rule))
                .whenComplete((settled, failure) -> {
                    if (settled != null) {
                        observer.visibilityChanged(queue, changes, settled);
                    }
                    long now = clocks.now(queue.account());
                    for (VisibilityChange change : changes) {
                        long timeout = change.timeoutMillis();
                        expect(queue, change.receipt(), timeout == 0 ? startedAt : now + timeout);
                    }
                });
    }

    private void expect(Queue queue, Receipt receipt, long visibleAt) {
        receivers.expect(receipt.groupId(), receipt.bucket(), visibleAt);
        if (queue.groups().size() > 1) {
            queue.group(receipt.groupId())
                    .flatMap(queue::deadLetterGroup)
                    .ifPresent(deadLetterGroup -> receivers.expect(deadLetterGroup.id(), receipt.bucket(), visibleAt));
        }
    }

    private <T> CompletableFuture<List<Settled>> settle(
            Queue queue,
            List<T> items,
            Function<T, Receipt> receipt,
            ReceiptRule rule,
            Function<List<T>, CompletableFuture<List<Settled>>> call) {
        CompletableFuture<?> ready = rule == ReceiptRule.LATEST
                ? deadLetterExhausted(queue, items.stream().map(receipt).toList())
                : READY;
        return ready.thenCompose(moved -> settleCurrent(queue, items, receipt, call));
    }

    /**
     * Settles the items whose message has not expired and whose group still has the same id (a purge changes it). The
     * others are {@link Settled#GONE}.
     */
    private <T> CompletableFuture<List<Settled>> settleCurrent(
            Queue queue,
            List<T> items,
            Function<T, Receipt> receipt,
            Function<List<T>, CompletableFuture<List<Settled>>> call) {
        long sentAfter =
                clocks.now(queue.account()) - queue.settings().retention().toMillis();
        List<T> current = new ArrayList<>(items);
        current.removeIf(item -> !isCurrent(queue, receipt.apply(item), sentAfter));
        CompletableFuture<List<Settled>> done =
                current.isEmpty() ? CompletableFuture.completedFuture(List.of()) : call.apply(current);
        if (current.size() == items.size()) {
            return done;
        }
        return done.thenApply(settled -> {
            Iterator<Settled> results = settled.iterator();
            return items.stream()
                    .map(item -> current.contains(item) ? results.next() : Settled.GONE)
                    .toList();
        });
    }

    private static boolean isCurrent(Queue queue, Receipt receipt, long sentAfter) {
        if (receipt.sentAt() <= sentAfter) {
            return false;
        }
        for (ConsumerGroup group : queue.groups()) {
            if (group.id() == receipt.groupId()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Before receipts are used under {@link ReceiptRule#LATEST}, moves messages that have reached the maximum receive
     * count to the dead-letter group, where these receipts are no longer valid.
     */
    private CompletableFuture<?> deadLetterExhausted(Queue queue, List<Receipt> receipts) {
        long now = clocks.now(queue.account());
        return CompletableFuture.allOf(queue.consumerGroups().stream()
                .filter(group -> receipts.stream()
                        .anyMatch(receipt -> receipt.groupId() == group.id()
                                && receipt.visibleAt() <= now
                                && receipt.receiveCount() >= queue.maxReceiveCount(group)))
                .map(group -> deadLetterExhausted(queue, group))
                .toArray(CompletableFuture[]::new));
    }

    /** Returns the messages that a receive would find first, in the same order, without changing anything. */
    public CompletableFuture<List<Peeked>> peek(Queue queue, ConsumerGroup group, int limit) {
        return store.peek(queue, group, limit);
    }

    /** Returns the messages of a queue, on request including hidden ones, without changing anything. */
    public CompletableFuture<List<Browsed>> browse(Queue queue, ConsumerGroup group, Browse browse) {
        return store.browse(queue, group, browse);
    }

    public CompletableFuture<MessageCounts> counts(Queue queue, ConsumerGroup group) {
        return store.count(queue, group, null);
    }

    /** Counts the messages of a channel, or of the whole group if null. */
    public CompletableFuture<MessageCounts> counts(Queue queue, ConsumerGroup group, @Nullable Channel channel) {
        return store.count(queue, group, channel);
    }

    /** Counts the messages in flight. Unlike {@link #counts}, the result is never cached, even for a large queue. */
    public CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup group) {
        return store.countInFlight(queue, group);
    }

    /**
     * The size of a channel, or of the whole group if null: the bytes of message bodies and of the names and values of
     * user attributes.
     */
    public CompletableFuture<Long> size(Queue queue, ConsumerGroup group, @Nullable Channel channel) {
        return store.size(queue, group, channel);
    }

    /** The names of the channels that have messages in the group, in code point order. */
    public CompletableFuture<List<String>> channels(Queue queue, ConsumerGroup group) {
        return store.channels(queue, group);
    }

    /** Deletes the messages of the given channels from the given groups. */
    public CompletableFuture<Boolean> purge(Queue queue, List<ConsumerGroup> groups, List<Channel> channels) {
        return store.purge(queue, groups, channels);
    }

    /**
     * Moves visible messages that have reached the group's maximum receive count to its dead-letter group, as the next
     * receive would. Completes with the number of messages moved.
     */
    public CompletableFuture<Integer> deadLetterExhausted(Queue queue, ConsumerGroup group) {
        int maxReceiveCount = queue.maxReceiveCount(group);
        Optional<ConsumerGroup> deadLetterGroup = queue.deadLetterGroup(group);
        if (maxReceiveCount == 0 || deadLetterGroup.isEmpty()) {
            return CompletableFuture.completedFuture(0);
        }
        long startedAt = clocks.now(queue.account());
        return store.deadLetter(queue, group, deadLetterGroup.get(), maxReceiveCount)
                .thenApply(moved -> {
                    if (!moved.isEmpty()) {
                        observer.deadLettered(queue.id(), moved);
                        receivers.wake(deadLetterGroup.get().id(), startedAt);
                    }
                    return moved.size();
                });
    }

    /**
     * The result of sending a message.
     *
     * @param id message id; for a duplicate, that of the original message
     * @param sequence sequence number within the message group, increasing but not consecutive; 0 on a standard queue
     * @param duplicate whether the message was discarded because its deduplication id had been used before
     * @param dropped whether it went to no consumer group because no enabled group selected it
     * @param visibleAt epoch milliseconds from which it can be received
     */
    public record SentMessage(long id, long sequence, boolean duplicate, boolean dropped, long visibleAt) {}

    /** New messages for one queue. Without messages, it only checks that the sender's copy of the queue is up to date. */
    public record Shipment(Queue queue, List<NewMessage> messages) {}

    /** Finds the consumer groups that a message goes to. Caches compiled filters. */
    public static final class Recipients {

        private record Filter(Dialect dialect, String text) {}

        private static final int MAX_CACHED_FILTERS = 10_000;

        private final Map<Dialect, AttributeFilter.Language> languages;
        private final Map<Filter, AttributeFilter> compiled = new ConcurrentHashMap<>();

        /** @param languages the filter language of each dialect that has one */
        public Recipients(List<AttributeFilter.Language> languages) {
            this.languages = languages.stream()
                    .collect(Collectors.toUnmodifiableMap(AttributeFilter.Language::dialect, language -> language));
        }

        /** The enabled groups whose filter selects the message, in the order of the queue's groups. */
        public List<ConsumerGroup> of(Queue queue, NewMessage message) {
            List<ConsumerGroup> groups = queue.groups();
            if (groups.size() == 1 && groups.get(0).enabled() && groups.get(0).filter() == null) {
                return groups;
            }
            List<ConsumerGroup> chosen = new ArrayList<>(groups.size());
            for (ConsumerGroup group : groups) {
                if (group.enabled() && filter(queue, group).selects(message.attributes())) {
                    chosen.add(group);
                }
            }
            return chosen;
        }

        private AttributeFilter filter(Queue queue, ConsumerGroup group) {
            if (group.filter() == null) {
                return AttributeFilter.ALL;
            }
            if (compiled.size() > MAX_CACHED_FILTERS) {
                compiled.clear();
            }
            return compiled.computeIfAbsent(new Filter(queue.key().dialect(), group.filter()), this::compile);
        }

        private AttributeFilter compile(Filter filter) {
            AttributeFilter.Language language = languages.get(filter.dialect());
            if (language == null) {
                throw new IllegalStateException("dialect " + filter.dialect() + " has no filter language");
            }
            return language.compile(filter.text());
        }
    }
}
