package dev.polyqueue.admin.testtools.history;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.LoggedEvent.LoggedMessage;
import dev.polyqueue.admin.testtools.history.ReceiveTracker.Late;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.aws.lambda.poll.MappingObserver;
import dev.polyqueue.api.aws.sns.function.FunctionDelivery;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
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
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushObserver;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/** Writes the engine's events to the {@link History}. */
final class EventRecorder implements MessageObserver, QueueListener, PushObserver, MappingObserver {

    /** The system attribute that holds the message group in topics and SQS standard queues. */
    private static final String MESSAGE_GROUP = "MessageGroupId";

    /** In characters. A mapping's patterns can have 40,000. */
    private static final int MAX_QUOTED_FILTERS = 300;

    private final History history;
    private final ClockRegistry clocks;
    private final ReceiveTracker receives;

    /** The queues used since the server started, by ID. */
    private final Map<Long, Queue> queues = new ConcurrentHashMap<>();
    /**
     * Why a mapping is about to delete a message without an invocation, by the identity of the receipt that it will
     * use.
     */
    private final Map<Receipt, String> dropReasons = Caffeine.newBuilder()
            .executor(Runnable::run)
            .weakKeys()
            .<Receipt, String>build()
            .asMap();

    EventRecorder(History history, ClockRegistry clocks, ReceiveTracker receives) {
        this.history = history;
        this.clocks = clocks;
        this.receives = receives;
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
                    logged(
                            sent.id(),
                            sent.sequence(),
                            group(message.channel(), message.messageGroup()),
                            message.body(),
                            message.attributes()),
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
                            group(message.channel(), message.messageGroup()),
                            message.body(),
                            message.attributes()),
                    delivery.receipt().visibleAt(),
                    delivery.receiveCount(),
                    client));
        }
        receives.received(request.queue().account(), deliveries);
        add(request.queue(), events);
    }

    /** A trigger keeps its messages hidden for as long as the function runs, so the function is never late. */
    @Override
    public void received(List<Delivery> deliveries) {
        deliveries.forEach(delivery -> receives.forget(delivery.receipt()));
    }

    @Override
    public void deleted(Queue queue, List<Receipt> receipts, List<Settled> results) {
        long now = clocks.now(queue.account());
        List<LoggedEvent> events = new ArrayList<>(results.size());
        for (int i = 0; i < results.size(); i++) {
            Late late = receives.deleted(queue.account(), receipts.get(i), results.get(i), now);
            if (late != null) {
                events.add(late(EventType.LATE_DELETE, now, queue, receipts.get(i), late));
            }
            if (results.get(i).outcome() == Settled.Outcome.DONE) {
                String reason = dropReasons.isEmpty() ? null : dropReasons.remove(receipts.get(i));
                long id = results.get(i).messageId();
                events.add(
                        reason == null
                                ? settled(EventType.DELETED, now, queue, receipts.get(i), id, 0, "")
                                : settled(EventType.DROPPED, now, queue, receipts.get(i), id, 0, reason));
            }
        }
        add(queue, events);
    }

    @Override
    public void visibilityChanged(Queue queue, List<VisibilityChange> changes, List<Settled> results) {
        long now = clocks.now(queue.account());
        List<LoggedEvent> events = new ArrayList<>(results.size());
        for (int i = 0; i < results.size(); i++) {
            Receipt receipt = changes.get(i).receipt();
            long timeout = changes.get(i).timeoutMillis();
            if (timeout == 0) {
                receives.forget(receipt);
            }
            Late late = receives.extended(queue.account(), receipt, results.get(i), now);
            if (late != null) {
                events.add(late(EventType.LATE_EXTENSION, now, queue, receipt, late));
            }
            if (results.get(i).outcome() == Settled.Outcome.DONE) {
                EventType type = timeout == 0 ? EventType.RELEASED : EventType.EXTENDED;
                long id = results.get(i).messageId();
                events.add(settled(type, now, queue, receipt, id, now + timeout, reason(changes.get(i))));
            }
        }
        add(queue, events);
    }

    private static String reason(VisibilityChange change) {
        if (change.takesBackReceive()) {
            return MessageEvent.RECEIVE_TAKEN_BACK;
        }
        boolean wasReceived = change.receipt().receiveCount() > 0;
        return change.timeoutMillis() == 0 && !wasReceived ? MessageEvent.RELEASED_IN_CONSOLE : "";
    }

    /** Uses the message's ID even in a FIFO queue, where a dead letter loses its sequence number. */
    private static LoggedEvent late(EventType type, long now, Queue queue, Receipt receipt, Late late) {
        InQueue source = InQueue.of(queue, receipt.consumerGroupId());
        return new LoggedEvent(
                type, now, source, new LoggedMessage(late.messageId()), 0, receipt.receiveCount(), late.reason());
    }

    @Override
    public void filtered(EventSourceMapping mapping, Queue queue, List<Receipt> receipts) {
        String filters =
                StringUtils.abbreviate(String.join("`, `", mapping.definition().filters()), MAX_QUOTED_FILTERS);
        String reason = "it matches none of the filters for the function "
                + mapping.function().name() + " (`" + filters + "`)";
        receipts.forEach(receipt -> dropReasons.put(receipt, reason));
    }

    /** Leaves out the time when the messages return, which the handler may have changed. */
    @Override
    public void failed(EventSourceMapping mapping, Queue queue, List<Receipt> receipts, String reason) {
        long now = clocks.now(queue.account());
        add(
                queue,
                receipts.stream()
                        .filter(receipt ->
                                receipt.consumerGroupId() == queue.primary().id()) // not purged meanwhile
                        .map(receipt -> settled(EventType.INVOKE_FAILED, now, queue, receipt, 0, 0, reason))
                        .toList());
    }

    /**
     * On FIFO queues, a receipt holds the sequence number instead of the message ID.
     *
     * @param messageId 0 if unknown
     */
    private static LoggedEvent settled(
            EventType type, long now, Queue queue, Receipt receipt, long messageId, long visibleAt, String reason) {
        LoggedMessage message = queue.isFifo()
                ? logged(messageId, receipt.id(), receipt.messageGroup(), null, Attributes.NONE)
                : new LoggedMessage(receipt.id());
        InQueue source = InQueue.of(queue, receipt.consumerGroupId());
        return new LoggedEvent(type, now, source, message, visibleAt, receipt.receiveCount(), reason);
    }

    @Override
    public void expired(long queueId, List<Long> ids) {
        Queue queue = queues.get(queueId);
        if (queue != null) {
            logRemoval(EventType.EXPIRED, queue, queue.allConsumerGroups(), ids);
        }
    }

    @Override
    public void deadLettered(
            Queue queue, ConsumerGroup from, Queue target, ConsumerGroup to, List<Long> ids, List<Long> newIds) {
        long now = clocks.now(queue.account());
        InQueue source = new InQueue(queue, from);
        InQueue destination = new InQueue(target, to);
        List<LoggedEvent> events = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            long id = ids.get(i);
            LoggedMessage arrived = new LoggedMessage(
                    newIds.get(i), 0, queue.deadLetterPolicy().createsNewMessage() ? id : 0, "", null, Attributes.NONE);
            events.add(new LoggedEvent(EventType.DEAD_LETTERED, now, source, new LoggedMessage(id)));
            events.add(new LoggedEvent(EventType.SENT, now, destination, arrived, now, 0, ""));
        }
        add(target, events);
    }

    @Override
    public void moved(Queue source, List<Moved> messages) {
        long now = clocks.now(source.account());
        for (Moved moved : messages) {
            ConsumerGroup from = source.deadLetterGroup(moved.consumerGroup()).orElse(source.primary());
            LoggedMessage copy = new LoggedMessage(moved.newId(), 0, moved.id(), "", null, Attributes.NONE);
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
        logPurge(queue, queue.allConsumerGroups());
        queues.remove(queue.id());
    }

    @Override
    public void consumerGroupsReplaced(Queue before, Queue after) {
        logPurge(
                before,
                before.allConsumerGroups().stream()
                        .filter(old -> after.consumerGroup(old.id()).isEmpty())
                        .toList());
    }

    @Override
    public void purged(Queue queue, ConsumerGroup consumerGroup, List<Long> ids) {
        receives.purged(consumerGroup.id(), Set.copyOf(ids));
        logRemoval(EventType.PURGED, queue, List.of(consumerGroup), ids);
    }

    /** Logs one event for the whole purge. {@link EventReader} works out which messages it affected. */
    private void logPurge(Queue queue, List<ConsumerGroup> consumerGroups) {
        if (!consumerGroups.isEmpty() && queues.containsKey(queue.id())) {
            logRemoval(EventType.PURGED, queue, consumerGroups, List.of(0L));
        }
    }

    private void logRemoval(EventType type, Queue queue, List<ConsumerGroup> consumerGroups, List<Long> ids) {
        long now = clocks.now(queue.account());
        InQueue source = new InQueue(queue, consumerGroups);
        add(
                queue,
                ids.stream()
                        .map(id -> new LoggedEvent(type, now, source, new LoggedMessage(id)))
                        .toList());
    }

    /** Logs the skipped subscriptions without a reason; {@link SourceNameResolver#reason} works that out on demand. */
    @Override
    public void published(Topic topic, Publication publication, List<Subscription> subscriptions) {
        long time = publication.publishedAt();
        LoggedMessage message = logged(publication.id(), publication.draft());
        List<LoggedEvent> events = new ArrayList<>(2);
        events.add(new LoggedEvent(EventType.PUBLISHED, time, new InTopic(topic, subscriptions), message));
        if (subscriptions.size() < topic.subscriptions().size()) {
            InTopic others = new InTopic(topic, others(topic, subscriptions));
            String tag = Objects.requireNonNullElse(publication.draft().tag(), "");
            events.add(new LoggedEvent(EventType.SKIPPED, time, others, message, 0, 0, tag));
        }
        history.add(topic.account(), events);
    }

    private static List<Subscription> others(Topic topic, List<Subscription> selected) {
        Set<Long> ids = selected.stream().map(Subscription::id).collect(Collectors.toSet());
        return topic.subscriptions().stream()
                .filter(subscription -> !ids.contains(subscription.id()))
                .toList();
    }

    @Override
    public void deduplicated(Topic topic, long originalId, Publication.Draft draft) {
        long now = clocks.now(topic.account());
        InTopic source = new InTopic(topic, List.of());
        history.add(
                topic.account(),
                List.of(new LoggedEvent(EventType.DEDUPLICATED, now, source, logged(originalId, draft))));
    }

    /** Logs a confirmation only if it failed, and without its content, which holds a secret token. */
    @Override
    public void ended(Push push, Push.Outcome outcome, @Nullable String reason) {
        String why = reason == null ? "" : reason;
        List<LoggedEvent> events;
        if (push.publication().draft().confirmation()) {
            events = outcome == Push.Outcome.DELIVERED
                    ? List.of()
                    : List.of(attempt(EventType.CONFIRMATION_FAILED, push, why));
        } else {
            events = switch (outcome) {
                case DELIVERED -> List.of(attempt(EventType.PUSHED, push, why));
                case FAILED -> retried(push, why);
                case DROPPED -> abandoned(push, why, why);
                case DEAD_LETTERED ->
                    abandoned(
                            push,
                            why,
                            (why.isEmpty() ? "" : why + "; ")
                                    + MessageEvent.PUSH_DEAD_LETTERED
                                    + push.subscription().definition().deadLetterQueue());
            };
        }
        history.add(push.topic().account(), events);
    }

    /** A test may leave a function without a handler on purpose, so that is no failure, and is recorded only once. */
    private List<LoggedEvent> retried(Push push, String why) {
        if (!FunctionDelivery.awaitedEndpoint(push.subscription(), why)) {
            return List.of(attempt(EventType.PUSH_FAILED, push, why));
        }
        return push.failures() == 0 ? List.of(attempt(EventType.SKIPPED, push, why)) : List.of();
    }

    private List<LoggedEvent> abandoned(Push push, String why, String fate) {
        return List.of(attempt(EventType.PUSH_FAILED, push, why), attempt(EventType.PUSH_ABANDONED, push, fate));
    }

    private LoggedEvent attempt(EventType type, Push push, String reason) {
        Publication publication = push.publication();
        return new LoggedEvent(
                type,
                clocks.now(push.topic().account()),
                new InTopic(push.topic(), List.of(push.subscription())),
                publication.draft().confirmation()
                        ? new LoggedMessage(0)
                        : logged(publication.id(), publication.draft()),
                0,
                push.failures() + 1,
                reason);
    }

    /** Events show an OCI channel as the message group, on standard queues too. */
    private static @Nullable String group(@Nullable Channel channel, @Nullable String messageGroup) {
        return channel == null ? messageGroup : channel.name();
    }

    /** Keeps the system attributes, because they determine which text a subscription's filter is applied to. */
    private static LoggedMessage logged(long id, Publication.Draft draft) {
        Attributes attributes = draft.attributes();
        return new LoggedMessage(
                id, 0, 0, attributes.system().getOrDefault(MESSAGE_GROUP, ""), draft.body(), attributes);
    }

    private static LoggedMessage logged(
            long id, long sequence, @Nullable String messageGroup, byte @Nullable [] body, Attributes attributes) {
        String name = messageGroup != null ? messageGroup : attributes.system().getOrDefault(MESSAGE_GROUP, "");
        return new LoggedMessage(id, sequence, 0, name, body, new Attributes(attributes.user(), trace(attributes)));
    }

    /** A message that is resent from the history needs these system attributes, and no others. */
    private static Map<String, String> trace(Attributes attributes) {
        Map<String, String> trace = new HashMap<>(attributes.system());
        trace.keySet()
                .removeIf(name -> !name.equals(OutgoingMessage.AWS_TRACE) && !OutgoingMessage.MNS_TRACE.contains(name));
        return trace;
    }

    private void add(Queue queue, List<LoggedEvent> events) {
        if (queues.get(queue.id()) != queue) {
            queues.put(queue.id(), queue);
        }
        history.add(queue.account(), events);
    }
}
