package dev.polyqueue.engine.message.deadletter;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.LockResult;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository;
import dev.polyqueue.engine.message.fifo.FifoKey;
import dev.polyqueue.engine.message.fifo.FifoRow;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.fifo.NewFifoDelivery;
import dev.polyqueue.engine.message.standard.DeliveryKey;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.standard.DeliveryRow;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks.Times;
import dev.polyqueue.engine.time.UniqueIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Moves the dead letters of providers with {@link Provider#deadLettersOnTimeout}, in the caller's transaction. */
@Component
public class DeadLetterMover {

    private static final int MAX_PER_STEP = 64;

    /** The number of message groups that a claim on a FIFO queue looks at. */
    private static final int MESSAGE_GROUPS_OF_A_CLAIM = 256;

    private final DeadLetterRepository repository;
    private final DeliveryRepository standard;
    private final FifoDeliveryRepository fifo;
    private final MessageGroupRepository messageGroups;
    private final UniqueIds ids;
    private final MemoryBudget memory;
    private final Map<Provider, DeadLetterFormat> formats;

    DeadLetterMover(
            DeadLetterRepository repository,
            DeliveryRepository standard,
            FifoDeliveryRepository fifo,
            MessageGroupRepository messageGroups,
            UniqueIds ids,
            MemoryBudget memory,
            List<DeadLetterFormat> formats) {
        this.repository = repository;
        this.standard = standard;
        this.fifo = fifo;
        this.messageGroups = messageGroups;
        this.ids = ids;
        this.memory = memory;
        this.formats = formats.stream().collect(Collectors.toMap(DeadLetterFormat::provider, format -> format));
    }

    /** The routes on which a dead letter is due. Changes nothing. */
    public List<DeadLetterRoute> withDue(Shard<DeadLetterRoute> routes, Times times) {
        return repository.withDue(routes, times);
    }

    /**
     * Moves some of the dead letters that are due. It never waits: while another transaction has locked the target, it
     * moves none.
     */
    public MovedDeadLetters moveSome(DeadLetterRoute route, long now) {
        return move(route, now, Integer.MAX_VALUE);
    }

    /** Like {@link #moveSome}, but may leave those that the next claim would not reach. */
    public MovedDeadLetters moveBeforeClaim(DeadLetterRoute route, long now) {
        return move(route, now, MESSAGE_GROUPS_OF_A_CLAIM);
    }

    /** The messages pass through this server's memory, so a step reads no more than a claim may. */
    private MovedDeadLetters move(DeadLetterRoute route, long now, int lookAhead) {
        try (Reservation readable = memory.reserveForClaims()) {
            return route.source().isFifo()
                    ? moveHeads(route, now, readable.bytes(), lookAhead)
                    : moveDeliveries(route, now, readable.bytes());
        }
    }

    private MovedDeadLetters moveDeliveries(DeadLetterRoute route, long now, long maxBytes) {
        List<DeliveryRow> due = repository.lockDue(route, now, MAX_PER_STEP, maxBytes).stream()
                .sorted(Comparator.comparingLong(DeliveryRow::visibleAt).thenComparingLong(DeliveryRow::id))
                .toList();
        MovedDeadLetters moved =
                addToTarget(route, due.stream().map(DeliveryRow::message).toList(), now);
        if (!moved.ids().isEmpty()) {
            int from = route.source().primary().id();
            standard.delete(due.stream()
                    .map(row -> new DeliveryKey(
                            route.source().id(), from, row.bucket(), row.visibleAt(), row.id(), row.receiveCount()))
                    .toList());
        }
        return moved;
    }

    private MovedDeadLetters moveHeads(DeadLetterRoute route, long now, long maxBytes, int lookAhead) {
        List<FifoRow> due = repository.lockDueHeads(route, now, MAX_PER_STEP, maxBytes, lookAhead);
        MovedDeadLetters moved =
                addToTarget(route, due.stream().map(FifoRow::message).toList(), now);
        if (!moved.ids().isEmpty()) {
            fifo.remove(due.stream()
                    .map(row -> FifoKey.of(route.source(), row.messageGroup(), row.sequence()))
                    .toList());
            messageGroups.updateHeads(
                    due.stream()
                            .map(row -> MessageGroupKey.of(route.source(), row.messageGroup()))
                            .toList(),
                    now);
        }
        return moved;
    }

    /** Adds all messages or none. */
    private MovedDeadLetters addToTarget(DeadLetterRoute route, List<Message> messages, long now) {
        DeadLetterTarget target = route.target();
        List<IncomingMessage> incoming = new ArrayList<>();
        for (Message message : messages) {
            NewMessage deadLetter = format(target.queue()).deadLetter(message, route.source(), target.queue());
            incoming.add(
                    new IncomingMessage(target.queue(), deadLetter, ids.next(), message.sentAt(), target.source()));
        }
        if (incoming.isEmpty() || tryLock(target, incoming) != LockResult.LOCKED) {
            return MovedDeadLetters.none(route);
        }
        add(incoming, now);
        return new MovedDeadLetters(
                route,
                messages.stream().map(Message::id).toList(),
                incoming.stream().map(IncomingMessage::id).toList());
    }

    private LockResult tryLock(DeadLetterTarget target, List<IncomingMessage> incoming) {
        return target.queue().isFifo()
                ? messageGroups.tryLock(
                        target,
                        incoming.stream()
                                .map(each -> each.messageGroup().name())
                                .collect(Collectors.toSet()))
                : standard.tryLock(target);
    }

    /**
     * Adds messages from a dead-letter queue to their destinations, as newly sent. The caller must have locked the
     * destinations against a purge.
     */
    public List<Moved> redrive(List<Message> messages, Function<Message, Queue> destinations, long now) {
        List<IncomingMessage> incoming = new ArrayList<>();
        List<Moved> moved = new ArrayList<>();
        for (Message message : messages) {
            Queue destination = destinations.apply(message);
            long id = ids.next();
            incoming.add(new IncomingMessage(
                    destination, format(destination).redriven(message, destination), id, now, null));
            moved.add(new Moved(message.id(), id, destination));
        }
        add(incoming, now);
        return moved;
    }

    private void add(List<IncomingMessage> incoming, long now) {
        List<IncomingMessage> unordered = new ArrayList<>();
        List<NewFifoDelivery> ordered = new ArrayList<>();
        for (IncomingMessage each : incoming) {
            if (each.queue().isFifo()) {
                ordered.add(NewFifoDelivery.rewritten(
                        each.messageGroup(), each.message(), each.id(), each.sentAt(), each.source(), now));
            } else {
                unordered.add(each);
            }
        }
        fifo.append(ordered);
        repository.insert(unordered, now);
    }

    private DeadLetterFormat format(Queue queue) {
        return Objects.requireNonNull(formats.get(queue.key().provider()));
    }
}
