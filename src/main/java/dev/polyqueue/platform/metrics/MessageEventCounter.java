package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Counts message events on this server since startup, by queue. */
@Component
public final class MessageEventCounter implements MessageObserver {

    /** A kind of message event. The metric names are derived from these names. */
    public enum Event {
        SENT("messages accepted by this server"), // without duplicates
        DROPPED("messages accepted by this server that matched no consumer group's filter"),
        RECEIVED("deliveries by this server; a message delivered twice counts twice"),
        DELETED("messages deleted by consumers through this server"),
        DELETED_LATE("deletes through this server, accepted or not, that provably came after the visibility timeout"),
        /** Counted for the queue that the message was moved out of. */
        DEAD_LETTERED("messages dead-lettered by this server after too many receives"),
        EXPIRED("messages removed by this server after their retention period"),
        MOVED("messages moved out of the queue by move tasks on this server");

        final String description;

        Event(String description) {
            this.description = description;
        }
    }

    /** Cached because {@code values()} creates a new array on every call. */
    private static final Event[] EVENTS = Event.values();

    private final Map<Long, LongAdder[]> byQueue = new ConcurrentHashMap<>();

    @Override
    public void sent(Queue queue, List<RoutedMessage> messages, List<SentMessage> results) {
        int accepted = 0;
        int dropped = 0;
        for (SentMessage message : results) {
            accepted += message.duplicate() ? 0 : 1;
            dropped += message.dropped() ? 1 : 0;
        }
        add(Event.SENT, queue.id(), accepted);
        add(Event.DROPPED, queue.id(), dropped);
    }

    @Override
    public void received(Receive request, List<Delivery> deliveries) {
        add(Event.RECEIVED, request.queue().id(), deliveries.size());
    }

    @Override
    public void deleted(Queue queue, List<Receipt> receipts, List<Settled> results) {
        int done = 0;
        int late = 0;
        for (Settled result : results) {
            done += result.outcome() == Settled.Outcome.DONE ? 1 : 0;
            late += result.late() ? 1 : 0;
        }
        add(Event.DELETED, queue.id(), done);
        add(Event.DELETED_LATE, queue.id(), late);
    }

    @Override
    public void deadLettersDeletedLate(Queue source, int count) {
        add(Event.DELETED_LATE, source.id(), count);
    }

    @Override
    public void expired(long queueId, List<Long> ids) {
        add(Event.EXPIRED, queueId, ids.size());
    }

    @Override
    public void deadLettered(
            Queue queue, ConsumerGroup from, Queue target, ConsumerGroup to, List<Long> ids, List<Long> newIds) {
        add(Event.DEAD_LETTERED, queue.id(), ids.size());
    }

    @Override
    public void moved(Queue source, List<Moved> messages) {
        add(Event.MOVED, source.id(), messages.size());
    }

    void add(Event event, long queueId, int messages) {
        if (messages > 0) {
            LongAdder[] counts = byQueue.get(queueId);
            if (counts == null) {
                counts = byQueue.computeIfAbsent(queueId, _ -> zeros(EVENTS.length));
            }
            counts[event.ordinal()].add(messages);
        }
    }

    /** The number of such events in a queue. */
    public long count(Event event, long queueId) {
        LongAdder[] counts = byQueue.get(queueId);
        return counts == null ? 0 : counts[event.ordinal()].sum();
    }

    /** A live view of the IDs of the queues that have events. */
    public Set<Long> queues() {
        return Collections.unmodifiableSet(byQueue.keySet());
    }

    /** The counts of a queue, in the order of {@link Event}. */
    long[] of(long queueId) {
        LongAdder[] counts = byQueue.get(queueId);
        return counts == null
                ? new long[EVENTS.length]
                : Stream.of(counts).mapToLong(LongAdder::sum).toArray();
    }

    /** Drops the counts of a deleted queue. */
    void forget(long queueId) {
        byQueue.remove(queueId);
    }

    static LongAdder[] zeros(int number) {
        return Stream.generate(LongAdder::new).limit(number).toArray(LongAdder[]::new);
    }
}
