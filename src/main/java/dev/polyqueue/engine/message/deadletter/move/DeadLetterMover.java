package dev.polyqueue.engine.message.deadletter.move;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.archive.QueuedReplayRepository;
import dev.polyqueue.engine.message.archive.QueuedReplayRepository.Position;
import dev.polyqueue.engine.message.archive.QueuedReplayRepository.QueuedReplay;
import dev.polyqueue.engine.message.archive.ReplayRecordRepository;
import dev.polyqueue.engine.message.archive.ReplayRecordRepository.Replay;
import dev.polyqueue.engine.message.attempt.DeadLetterAddressRepository;
import dev.polyqueue.engine.message.attempt.MessageAddress;
import dev.polyqueue.engine.message.deadletter.DeadLetterFormat;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.DeadLetterSink;
import dev.polyqueue.engine.message.deadletter.DeadLetterTarget;
import dev.polyqueue.engine.message.deadletter.DeadLettersMovedEvent;
import dev.polyqueue.engine.message.deadletter.ExhaustedMessage;
import dev.polyqueue.engine.message.deadletter.LockResult;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository;
import dev.polyqueue.engine.message.fifo.FifoKey;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.fifo.NewFifoDelivery;
import dev.polyqueue.engine.message.standard.DeliveryKey;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.DeadLetterPolicy;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.transaction.CommitOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * Moves the dead letters of all APIs, as their queue's {@link DeadLetterPolicy} says. It works in the writer's
 * transaction and never waits for a lock. After the commit, it publishes a {@link DeadLettersMovedEvent}.
 *
 * <p>Every move ends in {@link #move}. A claim hands it the exhausted messages that it meets, which for SQS is the only
 * way. For OCI and MNS, {@link DueDeadLetterService} also has the writer run {@link #moveDue}.
 */
@Component
public class DeadLetterMover implements DeadLetterSink {

    private final DeadLetterRouter router;
    private final DeadLetterRepository repository;
    private final DeliveryRepository standard;
    private final FifoDeliveryRepository fifo;
    private final MessageGroupRepository messageGroups;
    private final UniqueIdGenerator ids;
    private final MemoryBudget memory;
    private final CommitOrder commitOrder;
    private final Map<Provider, DeadLetterFormat> formats;
    private final ApplicationEventPublisher events;
    private final UnconfirmedReceiveTracker unconfirmed;
    private final DeadLetterAddressRepository addresses;
    private final ReplayRecordRepository replays;
    private final QueuedReplayRepository queuedReplays;

    DeadLetterMover(
            DeadLetterRouter router,
            DeadLetterRepository repository,
            DeliveryRepository standard,
            FifoDeliveryRepository fifo,
            MessageGroupRepository messageGroups,
            UniqueIdGenerator ids,
            MemoryBudget memory,
            CommitOrder commitOrder,
            List<DeadLetterFormat> formats,
            ApplicationEventPublisher events,
            UnconfirmedReceiveTracker unconfirmed,
            DeadLetterAddressRepository addresses,
            ReplayRecordRepository replays,
            QueuedReplayRepository queuedReplays) {
        this.router = router;
        this.repository = repository;
        this.standard = standard;
        this.fifo = fifo;
        this.messageGroups = messageGroups;
        this.ids = ids;
        this.memory = memory;
        this.commitOrder = commitOrder;
        this.formats = formats.stream().collect(Collectors.toMap(DeadLetterFormat::provider, format -> format));
        this.events = events;
        this.unconfirmed = unconfirmed;
        this.addresses = addresses;
        this.replays = replays;
        this.queuedReplays = queuedReplays;
    }

    @Override
    public @Nullable DeadLetterRoute route(Queue queue, ConsumerGroup consumerGroup) {
        return router.from(queue, consumerGroup);
    }

    @Override
    public boolean isOpen(DeadLetterRoute route) {
        return router.isOpen(route);
    }

    /** Moves a route's due messages, at most as many as a claim would, and returns their number. */
    int moveDue(DeadLetterRoute route, long now) {
        try (Reservation readable = memory.reserveForClaims()) {
            long maxBytes = route.passesThroughMemory() ? readable.bytes() : Long.MAX_VALUE;
            List<ExhaustedMessage> due =
                    firstWithin(maxBytes, repository.lockDue(route, now, ClaimResult.MAX_REMOVALS, maxBytes));
            if (due.isEmpty() || move(route, due, now) != LockResult.LOCKED) {
                return 0;
            }
            if (route.source().isFifo()) {
                messageGroups.updateHeads(
                        due.stream()
                                .map(message -> MessageGroupKey.of(route.source(), message.messageGroup()))
                                .toList(),
                        now);
            }
            return due.size();
        }
    }

    private static List<ExhaustedMessage> firstWithin(long maxBytes, List<ExhaustedMessage> messages) {
        int count = 0;
        long bytes = 0;
        while (count < messages.size()
                && bytes < ClaimResult.MAX_REMOVED_BYTES
                && messages.get(count).bytes() <= maxBytes - bytes) {
            bytes += messages.get(count++).bytes();
        }
        return messages.subList(0, count);
    }

    @Override
    public LockResult move(DeadLetterRoute route, List<ExhaustedMessage> messages, long now) {
        if (unconfirmed.mustWaitFor(
                route.source().isFifo()
                        ? fifo.versions(fifoKeys(route, messages))
                        : standard.versions(deliveryKeys(route, messages)))) {
            return LockResult.BUSY;
        }
        LockResult target = route.policy().createsNewMessage()
                ? moveAsNewMessages(route, messages, now)
                : moveUnchanged(route, messages, now);
        // The target was probably purged and has a new ID, which this server is about to learn. A due message is a dead
        // letter already, so it must neither be delivered again nor expire meanwhile.
        return target == LockResult.GONE && route.policy().movesOnTimeout() ? LockResult.BUSY : target;
    }

    private LockResult moveUnchanged(DeadLetterRoute route, List<ExhaustedMessage> messages, long now) {
        DeadLetterTarget target = route.target();
        LockResult lock = tryLock(target, messages.stream().map(ExhaustedMessage::messageGroup));
        if (lock != LockResult.LOCKED) {
            return lock;
        }
        Map<Long, ReplayOrigin> origins = replayOrigins(route, messages);
        if (route.source().isFifo()) {
            List<NewFifoDelivery> rows = fifo.remove(fifoKeys(route, messages)).stream()
                    .map(row -> NewFifoDelivery.deadLetter(row, target, now))
                    .toList();
            Map<Long, Long> sequences = route.source().hasFifoChannels()
                    ? fifo.insertInSequence(rows) // an OCI message keeps its sequence number for life
                    : fifo.append(rows);
            saveAddresses(
                    route,
                    messages,
                    origins,
                    now,
                    each -> inFifoTarget(target, each.messageGroup(), sequences, each.id()));
        } else {
            standard.deadLetter(deliveryKeys(route, messages), target, now);
            saveAddresses(
                    route, messages, origins, now, each -> inStandardTarget(target, each.bucket(), now, each.id()));
        }
        List<Long> sameIds = messages.stream().map(ExhaustedMessage::id).toList();
        announce(route, sameIds, sameIds, now);
        return lock;
    }

    private LockResult moveAsNewMessages(DeadLetterRoute route, List<ExhaustedMessage> messages, long now) {
        DeadLetterTarget target = route.target();
        List<Message> originals = repository.read(route, messages);
        Map<Long, IncomingMessage> byFormerId = new LinkedHashMap<>();
        for (Message message : originals) {
            NewMessage deadLetter = format(target.queue()).deadLetter(message, route.source(), target.queue());
            Attempts attempts = message.attempts().deadLettered(now);
            byFormerId.put(
                    message.id(),
                    new IncomingMessage(
                            target.queue(), deadLetter, ids.next(), message.sentAt(), target.source(), attempts));
        }
        List<IncomingMessage> incoming = List.copyOf(byFormerId.values());
        LockResult lock = tryLock(
                target, incoming.stream().map(each -> each.messageGroup().name()));
        if (lock != LockResult.LOCKED) {
            return lock;
        }
        Map<Long, ReplayOrigin> origins = replayOrigins(route, messages);
        if (route.source().isFifo()) {
            fifo.delete(fifoKeys(route, messages));
        } else {
            standard.delete(deliveryKeys(route, messages));
        }
        Map<Long, Long> sequences = add(incoming, now);
        saveAddresses(route, messages, origins, now, each -> {
            IncomingMessage added = Objects.requireNonNull(byFormerId.get(each.id()));
            return target.queue().isFifo()
                    ? inFifoTarget(target, added.messageGroup().name(), sequences, added.id())
                    : inStandardTarget(target, added.message().bucket(), now, added.id());
        });
        announce(
                route,
                originals.stream().map(Message::id).toList(),
                incoming.stream().map(IncomingMessage::id).toList(),
                now);
        return lock;
    }

    private Map<Long, ReplayOrigin> replayOrigins(DeadLetterRoute route, List<ExhaustedMessage> messages) {
        List<Position> positions = messages.stream()
                .map(each ->
                        new Position(each.bucket(), each.visibleAt(), each.id(), each.messageGroup(), each.sequence()))
                .toList();
        return queuedReplays.among(route.source(), route.consumerGroup(), positions).stream()
                .collect(Collectors.toMap(QueuedReplay::id, QueuedReplay::origin));
    }

    /** @param origins those of the replays, by message ID. They get a record too, so that they are not sent again */
    private void saveAddresses(
            DeadLetterRoute route,
            List<ExhaustedMessage> messages,
            Map<Long, ReplayOrigin> origins,
            long now,
            Function<ExhaustedMessage, MessageAddress> arrival) {
        long queueId = route.source().id();
        int groupId = route.consumerGroup().id();
        Map<MessageAddress, MessageAddress> moves = new HashMap<>();
        List<Replay> replayed = new ArrayList<>();
        for (ExhaustedMessage each : messages) {
            MessageAddress to = arrival.apply(each);
            moves.put(
                    route.source().isFifo()
                            ? MessageAddress.fifo(queueId, groupId, each.messageGroup(), each.sequence())
                            : MessageAddress.standard(queueId, groupId, each.bucket(), each.visibleAt(), each.id()),
                    to);
            ReplayOrigin origin = origins.get(each.id());
            if (origin != null) {
                replayed.add(new Replay(origin, to.id(), to.messageGroup(), to.bucket()));
            }
        }
        addresses.save(moves);
        if (!replayed.isEmpty()) {
            replays.record(route.target().queue().id(), route.target().consumerGroupId(), replayed, now);
        }
    }

    private static MessageAddress inStandardTarget(DeadLetterTarget target, int bucket, long visibleAt, long id) {
        return MessageAddress.standard(target.queue().id(), target.consumerGroupId(), bucket, visibleAt, id);
    }

    private static MessageAddress inFifoTarget(
            DeadLetterTarget target, String messageGroup, Map<Long, Long> sequences, long id) {
        long sequence = Objects.requireNonNull(sequences.get(id));
        return MessageAddress.fifo(target.queue().id(), target.consumerGroupId(), messageGroup, sequence);
    }

    /** @param messageGroupNames used only if the target is a FIFO queue */
    private LockResult tryLock(DeadLetterTarget target, Stream<String> messageGroupNames) {
        return target.queue().isFifo()
                ? messageGroups.tryLock(target, messageGroupNames.collect(Collectors.toSet()))
                : standard.tryLock(target);
    }

    private void announce(DeadLetterRoute route, List<Long> formerIds, List<Long> newIds, long now) {
        commitOrder.afterCommit(() -> events.publishEvent(new DeadLettersMovedEvent(route, formerIds, newIds, now)));
    }

    /**
     * Adds messages from a dead-letter queue to their destinations, for a policy that {@linkplain
     * DeadLetterPolicy#createsNewMessage creates new messages}. It works in the caller's transaction, which must lock
     * the destinations against a purge.
     */
    public List<Moved> redrive(List<Message> messages, Function<Message, Queue> destinations, long now) {
        List<IncomingMessage> incoming = new ArrayList<>();
        for (Message message : messages) {
            Queue destination = destinations.apply(message);
            long id = ids.next();
            incoming.add(new IncomingMessage(
                    destination, format(destination).redriven(message, destination), id, now, null, Attempts.NONE));
        }
        Map<Long, Long> sequences = add(incoming, now);
        List<Moved> moved = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            IncomingMessage added = incoming.get(i);
            moved.add(new Moved(
                    messages.get(i).id(),
                    added.id(),
                    added.queue(),
                    sequences.getOrDefault(added.id(), 0L),
                    added.message().messageGroup(),
                    added.message().attributes().replayOf()));
        }
        return moved;
    }

    /** Returns the sequence numbers of those that go to FIFO queues, by message ID. */
    private Map<Long, Long> add(List<IncomingMessage> incoming, long now) {
        List<IncomingMessage> unordered = new ArrayList<>();
        List<NewFifoDelivery> ordered = new ArrayList<>();
        for (IncomingMessage each : incoming) {
            if (each.queue().isFifo()) {
                ordered.add(NewFifoDelivery.rewritten(
                        each.messageGroup(),
                        each.message(),
                        each.id(),
                        each.sentAt(),
                        each.source(),
                        each.attempts(),
                        now));
            } else {
                unordered.add(each);
            }
        }
        Map<Long, Long> sequences = fifo.append(ordered);
        repository.insert(unordered, now);
        return sequences;
    }

    private DeadLetterFormat format(Queue queue) {
        return Objects.requireNonNull(formats.get(queue.key().provider()));
    }

    private static List<FifoKey> fifoKeys(DeadLetterRoute route, List<ExhaustedMessage> messages) {
        return messages.stream()
                .map(message -> new FifoKey(
                        route.source().id(), route.consumerGroup().id(), message.messageGroup(), message.sequence()))
                .toList();
    }

    private static List<DeliveryKey> deliveryKeys(DeadLetterRoute route, List<ExhaustedMessage> messages) {
        return messages.stream()
                .map(message -> new DeliveryKey(
                        route.source().id(),
                        route.consumerGroup().id(),
                        message.bucket(),
                        message.visibleAt(),
                        message.id(),
                        DeliveryKey.ANY_COUNT))
                .toList();
    }
}
