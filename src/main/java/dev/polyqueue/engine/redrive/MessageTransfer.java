package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.archive.ReplayRecordRepository;
import dev.polyqueue.engine.message.deadletter.move.DeadLetterMover;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository;
import dev.polyqueue.engine.message.fifo.FifoKey;
import dev.polyqueue.engine.message.fifo.FifoRow;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.fifo.NewFifoDelivery;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.standard.DeliveryRow;
import dev.polyqueue.engine.message.standard.NewDelivery;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MovableMessageRepository.Removed;
import dev.polyqueue.engine.task.DestinationResolver;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Removes messages from a queue and adds them to others as new messages, in the caller's transaction. */
@Component
public class MessageTransfer {

    private static final long MAX_STEP_BYTES = 4 << 20;

    private final MovableMessageRepository repository;
    private final DeliveryRepository standard;
    private final FifoDeliveryRepository fifo;
    private final MessageGroupRepository messageGroups;
    private final DeadLetterMover deadLetters;
    private final ReplayRecordRepository replays;
    private final UniqueIdGenerator ids;
    private final MemoryBudget memory;
    private final DiskSpace disk;

    MessageTransfer(
            MovableMessageRepository repository,
            DeliveryRepository standard,
            FifoDeliveryRepository fifo,
            MessageGroupRepository messageGroups,
            DeadLetterMover deadLetters,
            ReplayRecordRepository replays,
            UniqueIdGenerator ids,
            MemoryBudget memory,
            DiskSpace disk) {
        this.repository = repository;
        this.standard = standard;
        this.fifo = fifo;
        this.messageGroups = messageGroups;
        this.deadLetters = deadLetters;
        this.replays = replays;
        this.ids = ids;
        this.memory = memory;
        this.disk = disk;
    }

    /** The maximum total size of the messages for one {@link #move}, unless a single one is larger. */
    public long maxStepBytes() {
        return Math.min(MAX_STEP_BYTES, memory.maxForBackground());
    }

    /** Whether this server can never move the message, which would have to pass through its memory. */
    public boolean isTooLarge(MoveCandidate message) {
        return message.bytes() > memory.maxMessageBytes();
    }

    /** Returns those of the messages that are still at the given positions, and can be moved. */
    public List<MoveCandidate> findMovable(Queue source, ConsumerGroup from, List<Queued> messages, long now) {
        return repository.findAt(source, from.id(), messages, now);
    }

    /**
     * Finds the first hidden message in each of some FIFO groups, behind which {@link #findMovable} finds none. All
     * maps have sequence numbers by message group.
     *
     * @param after where to begin in a group, if not at its start
     * @param until the groups, and where to end in each
     */
    public Map<String, Long> firstHidden(
            Queue source, ConsumerGroup from, Map<String, Long> after, Map<String, Long> until, long now) {
        return repository.firstHidden(source, from.id(), after, until, now);
    }

    /**
     * Moves messages that all have a destination. The message groups of a FIFO queue must be locked. Leaves out
     * messages of a standard queue that others are receiving.
     *
     * @param from the primary consumer group, or a FIFO queue's dead-letter group
     * @throws QueueChangedException if one of the queues is outdated
     * @throws OverloadedException if the memory budget has no room for the messages now
     */
    List<Moved> move(
            Queue source,
            ConsumerGroup from,
            List<MoveCandidate> messages,
            DestinationResolver destinations,
            long now) {
        try (Reservation _ = memory.tryReserve(bytes(messages)).orElseThrow(OverloadedException::new)) {
            return moveReserved(source, from, messages, destinations, now);
        }
    }

    private static long bytes(List<MoveCandidate> messages) {
        return messages.stream().mapToLong(MoveCandidate::bytes).sum();
    }

    /** Like {@link #move}, for a caller that has reserved the messages' memory. */
    public List<Moved> moveReserved(
            Queue source,
            ConsumerGroup from,
            List<MoveCandidate> messages,
            DestinationResolver destinations,
            long now) {
        List<Moved> moved;
        long bytes = bytes(messages);
        if (bytes > 0) {
            disk.require(bytes); // the space of the originals is free only after a vacuum
        }
        if (messages.isEmpty()) {
            moved = List.of();
        } else if (source.deadLetterPolicy().createsNewMessage()) {
            moved = moveToEitherKind(source, messages, destinations, now);
        } else if (source.isFifo()) {
            moved = moveFifo(source, from, messages, destinations, now);
        } else {
            moved = moveStandard(source, messages, destinations, now);
        }
        Set<Queue> queues = new TreeSet<>(Comparator.comparingLong(Queue::id).thenComparingLong(Queue::version));
        queues.add(source);
        moved.forEach(message -> queues.add(message.destination()));
        for (Queue queue : queues) {
            if (!repository.lockIfCurrent(queue)) {
                throw new QueueChangedException();
            }
        }
        replays.recordRedriven(moved, now);
        return moved;
    }

    private List<Moved> moveToEitherKind(
            Queue source, List<MoveCandidate> messages, DestinationResolver destinations, long now) {
        List<Message> removed = source.isFifo()
                ? removeFifo(source, source.primary(), messages, now).stream()
                        .map(FifoRow::message)
                        .toList()
                : repository.remove(source, messages).stream()
                        .map(each -> each.row().message())
                        .toList();
        return deadLetters.redrive(
                removed,
                message -> destinations.find(message.deadLetterSource()).orElseThrow(),
                now);
    }

    private List<Moved> moveStandard(
            Queue source, List<MoveCandidate> messages, DestinationResolver destinations, long now) {
        List<NewDelivery> rows = new ArrayList<>();
        List<Moved> moved = new ArrayList<>();
        for (Removed removed : repository.remove(source, messages)) {
            DeliveryRow row = removed.row();
            Moved message = new Moved(
                    row.id(),
                    ids.next(),
                    destinations.find(row.source()).orElseThrow(),
                    0,
                    null,
                    PackedAttributes.replayOf(row.attributes()));
            moved.add(message);
            rows.add(
                    NewDelivery.redriven(row, removed.messageGroupHash(), message.destination(), message.newId(), now));
        }
        standard.insert(rows);
        return moved;
    }

    private List<Moved> moveFifo(
            Queue source,
            ConsumerGroup from,
            List<MoveCandidate> messages,
            DestinationResolver destinations,
            long now) {
        List<FifoRow> removed = removeFifo(source, from, messages, now);
        List<NewFifoDelivery> rows = removed.stream()
                .map(row -> NewFifoDelivery.redriven(
                        row, destinations.find(row.source()).orElseThrow(), ids.next(), now))
                .toList();
        Map<Long, Long> sequences = fifo.append(rows);
        List<Moved> moved = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            FifoRow row = removed.get(i);
            long newId = rows.get(i).id();
            moved.add(new Moved(
                    row.id(),
                    newId,
                    destinations.find(row.source()).orElseThrow(),
                    Objects.requireNonNull(sequences.get(newId)),
                    row.messageGroup(),
                    PackedAttributes.replayOf(row.attributes())));
        }
        return moved;
    }

    /** Removes messages of locked message groups, and returns them in the order of their sequence numbers. */
    private List<FifoRow> removeFifo(Queue source, ConsumerGroup from, List<MoveCandidate> messages, long now) {
        List<FifoRow> removed = fifo.remove(messages.stream()
                .map(message -> FifoKey.of(
                        source,
                        from,
                        message.key().messageGroup(),
                        message.key().id()))
                .toList());
        messageGroups.updateHeads(
                removed.stream()
                        .map(row -> MessageGroupKey.of(source, from, row.messageGroup()))
                        .toList(),
                now);
        return removed;
    }
}
