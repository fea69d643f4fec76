package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.LoggedEvent.LoggedMessage;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueListener;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushObserver;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Writes what the engine reports to the {@link History}. */
final class EventRecorder implements MessageObserver, QueueListener, PushObserver {

    /** The system attribute in which a standard queue of SQS keeps the message group. */
    private static final String FAIR_QUEUE_GROUP = "MessageGroupId";

    private final History history;
    private final Clocks clocks;

    /** The queues that were used since the start, by id. */
    private final Map<Long, Queue> queues = new ConcurrentHashMap<>();

    EventRecorder(History history, Clocks clocks) {
        this.history = history;
        this.clocks = clocks;
    }

    @Override
    public void sent(Queue queue, List<RoutedMessage> messages, List<SentMessage> results) {
        long now = clocks.now(queue.account());
        List<LoggedEvent> events = new ArrayList<>(results.size());
        for (int i = 0; i < results.size(); i++) {
            NewMessage message = messages.get(i).message();
            SentMessage sent = results.get(i);
            events.add(new LoggedEvent(
                    sent.duplicate() ? EventType.DEDUPLICATED : sent.dropped() ? EventType.DROPPED : EventType.SENT,
                    now,
                    new InQueue(queue, messages.get(i).recipients()),
                    logged(sent.id(), sent.sequence(), message.messageGroup(), message.body(), message.attributes()),
                    sent.visibleAt(),
                    0,
                    ""));
        }
        add(queue, events);
    }

    @Override
    public void received(Receive request, List<Delivery> deliveries) {
        long now = clocks.now(request.queue().account());
        InQueue source = new InQueue(request.queue(), request.consumerGroup());
        String client = request.caller().address();
        List<LoggedEvent> events = new ArrayList<>(deliveries.size());
        for (Delivery delivery : deliveries) {
            Message message = delivery.message();
            events.add(new LoggedEvent(
                    EventType.RECEIVED,
                    now,
                    source,
                    logged(
                            message.id(),
                            message.sequence(),
                            message.messageGroup(),
                            message.body(),
                            message.attributes()),
                    delivery.receipt().visibleAt(),
                    delivery.receiveCount(),
                    client));
        }
        add(request.queue(), events);
    }

    @Override
    public void deleted(Queue queue, List<Receipt> receipts, List<Settled> results) {
        long now = clocks.now(queue.account());
        List<LoggedEvent> events = new ArrayList<>(results.size());
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).outcome() == Settled.Outcome.DONE) {
                events.add(settled(EventType.DELETED, now, queue, receipts.get(i), 0));
            }
        }
        add(queue, events);
    }

    @Override
    public void visibilityChanged(Queue queue, List<VisibilityChange> changes, List<Settled> results) {
        long now = clocks.now(queue.account());
        List<LoggedEvent> events = new ArrayList<>(results.size());
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).outcome() == Settled.Outcome.DONE) {
                long timeout = changes.get(i).timeoutMillis();
                EventType type = timeout == 0 ? EventType.RELEASED : EventType.EXTENDED;
                events.add(settled(type, now, queue, changes.get(i).receipt(), now + timeout));
            }
        }
        add(queue, events);
    }

    /** On FIFO queues, receipts have the sequence number instead of the id. */
    private static LoggedEvent settled(EventType type, long now, Queue queue, Receipt receipt, long visibleAt) {
        LoggedMessage message = queue.isFifo()
                ? logged(0, receipt.id(), receipt.messageGroup(), null, Attributes.NONE)
                : new LoggedMessage(receipt.id());
        InQueue source = InQueue.of(queue, receipt.consumerGroupId());
        return new LoggedEvent(type, now, source, message, visibleAt, receipt.receiveCount(), "");
    }

    @Override
    public void expired(long queueId, List<Long> ids) {
        Queue queue = queues.get(queueId);
        if (queue != null) {
            long now = clocks.now(queue.account());
            InQueue source = new InQueue(queue, queue.allConsumerGroups());
            add(
                    queue,
                    ids.stream()
                            .map(id -> new LoggedEvent(EventType.EXPIRED, now, source, new LoggedMessage(id)))
                            .toList());
        }
    }

    @Override
    public void deadLettered(
            Queue queue, ConsumerGroup from, DeadLetterTarget target, List<Long> ids, List<Long> newIds) {
        long now = clocks.now(queue.account());
        InQueue source = new InQueue(queue, from);
        InQueue destination = InQueue.of(target.queue(), target.consumerGroupId());
        List<LoggedEvent> events = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            long id = ids.get(i);
            LoggedMessage arrived =
                    new LoggedMessage(newIds.get(i), 0, target.onTimeout() ? id : 0, "", null, List.of());
            events.add(new LoggedEvent(EventType.DEAD_LETTERED, now, source, new LoggedMessage(id)));
            events.add(new LoggedEvent(EventType.SENT, now, destination, arrived, now, 0, ""));
        }
        add(target.queue(), events);
    }

    @Override
    public void moved(Queue source, List<Moved> messages) {
        long now = clocks.now(source.account());
        for (Moved moved : messages) {
            ConsumerGroup from = source.deadLetterGroup(moved.consumerGroup()).orElse(source.primary());
            LoggedMessage copy = new LoggedMessage(moved.newId(), 0, moved.id(), "", null, List.of());
            InQueue destination = new InQueue(moved.destination(), moved.consumerGroup());
            add(
                    moved.destination(),
                    List.of(
                            new LoggedEvent(
                                    EventType.REDRIVEN, now, new InQueue(source, from), new LoggedMessage(moved.id())),
                            new LoggedEvent(EventType.SENT, now, destination, copy, now, 0, "")));
        }
    }

    @Override
    public void deleted(Queue queue) {
        purged(queue, queue.allConsumerGroups());
        queues.remove(queue.id());
    }

    @Override
    public void consumerGroupsReplaced(Queue before, Queue after) {
        purged(
                before,
                before.allConsumerGroups().stream()
                        .filter(old -> after.consumerGroup(old.id()).isEmpty())
                        .toList());
    }

    /** Which messages the consumer groups had is found out when someone reads the log. */
    private void purged(Queue queue, List<ConsumerGroup> consumerGroups) {
        if (!consumerGroups.isEmpty() && queues.containsKey(queue.id())) {
            long now = clocks.now(queue.account());
            InQueue source = new InQueue(queue, consumerGroups);
            add(queue, List.of(new LoggedEvent(EventType.PURGED, now, source, new LoggedMessage(0))));
        }
    }

    @Override
    public void published(Topic topic, Publication publication, List<Subscription> subscriptions) {
        InTopic source = InTopic.of(topic, subscriptions);
        history.add(
                topic.account(),
                List.of(new LoggedEvent(EventType.PUBLISHED, publication.publishedAt(), source, logged(publication))));
    }

    @Override
    public void ended(Push push, Push.Outcome outcome, @Nullable String reason) {
        List<EventType> types = switch (outcome) {
            case DELIVERED -> List.of(EventType.PUSHED);
            case FAILED -> List.of(EventType.PUSH_FAILED);
            case DEAD_LETTERED, DROPPED -> List.of(EventType.PUSH_FAILED, EventType.PUSH_ABANDONED);
        };
        String account = push.topic().account();
        long now = clocks.now(account);
        InTopic source = InTopic.of(push.topic(), List.of(push.subscription()));
        LoggedMessage message = logged(push.publication());
        String why = reason == null ? "" : reason;
        String fate = outcome == Push.Outcome.DEAD_LETTERED
                ? "moved to the dead-letter queue "
                        + push.subscription().definition().deadLetterQueue()
                : why;
        history.add(
                account,
                types.stream()
                        .map(type -> new LoggedEvent(
                                type,
                                now,
                                source,
                                message,
                                0,
                                push.failures() + 1,
                                type == EventType.PUSH_ABANDONED ? fate : why))
                        .toList());
    }

    private static LoggedMessage logged(Publication publication) {
        Publication.Draft draft = publication.draft();
        return logged(publication.id(), 0, null, draft.body(), draft.attributes());
    }

    private static LoggedMessage logged(
            long id, long sequence, @Nullable String messageGroup, byte @Nullable [] body, Attributes attributes) {
        String name = messageGroup != null ? messageGroup : attributes.system().getOrDefault(FAIR_QUEUE_GROUP, "");
        return new LoggedMessage(id, sequence, 0, name, body, attributes.user());
    }

    private void add(Queue queue, List<LoggedEvent> events) {
        if (queues.get(queue.id()) != queue) {
            queues.put(queue.id(), queue);
        }
        history.add(queue.account(), events);
    }
}
