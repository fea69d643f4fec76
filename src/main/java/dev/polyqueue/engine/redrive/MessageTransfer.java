package dev.polyqueue.engine.redrive;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.deadletter.DeadLetterMover;
import dev.polyqueue.engine.message.fifo.FifoDeliveryRepository;
import dev.polyqueue.engine.message.fifo.FifoKey;
import dev.polyqueue.engine.message.fifo.FifoRow;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.fifo.NewFifoDelivery;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.standard.DeliveryRow;
import dev.polyqueue.engine.message.standard.NewDelivery;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.UniqueIds;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/** Removes messages from a queue and adds them to others as new messages, in a transaction of the caller. */
@Component
public class MessageTransfer {

    private static final long MAX_STEP_BYTES = 4 << 20;

    /**
     * Keeps a queue from being purged or deleted until the end of the transaction, because messages moved there in the meantime would be
     * lost.
     */
    private static final String LOCK_QUEUE = """
            SELECT 1 FROM active_consumer_group
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND queue_version = :queueVersion FOR KEY SHARE
            """;

    private static final String SEEN = CitusSql.expand("""
            SELECT '', delivery.visible_at, delivery.id, delivery.sent_at, delivery.source,
                   coalesce(octet_length(delivery.attributes), 0) + coalesce(octet_length(delivery.body), 0), delivery.bucket
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
                 AS seen(queue_id, consumer_group_id, bucket, visible_at, id)
            JOIN delivery ON delivery.queue_id = seen.queue_id
              AND delivery.consumer_group_id = seen.consumer_group_id AND delivery.bucket = seen.bucket
              AND delivery.visible_at = seen.visible_at AND delivery.id = seen.id
            WHERE ${inPartition(delivery.queue_id)}
            """);

    // Of a message group, only the messages before the first hidden one can be moved, as in a receive.
    private static final String SEEN_FIFO = CitusSql.expand("""
            SELECT message.message_group, message.visible_at, message.sequence, message.sent_at, message.source,
                   coalesce(octet_length(message.attributes), 0) + octet_length(message.body), 0
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[])
                 AS seen(queue_id, consumer_group_id, message_group, sequence)
            JOIN fifo_delivery AS message ON message.queue_id = seen.queue_id
              AND message.consumer_group_id = seen.consumer_group_id AND message.message_group = seen.message_group
              AND message.sequence = seen.sequence
            WHERE ${inPartition(message.queue_id)} AND NOT EXISTS (
              SELECT 1 FROM fifo_delivery AS earlier
              WHERE ${inPartition(earlier.queue_id)}
                AND earlier.consumer_group_id = seen.consumer_group_id AND earlier.message_group = seen.message_group
                AND earlier.sequence <= seen.sequence AND earlier.visible_at > :now)
            """);

    private static final String REMOVE = CitusSql.expand("""
            DELETE FROM delivery WHERE ${inPartition(queue_id)} AND ctid = ANY (ARRAY(
              SELECT delivery.ctid
              FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
                   AS wanted(queue_id, consumer_group_id, bucket, visible_at, id)
              JOIN delivery ON delivery.queue_id = wanted.queue_id
                AND delivery.consumer_group_id = wanted.consumer_group_id AND delivery.bucket = wanted.bucket
                AND delivery.visible_at = wanted.visible_at AND delivery.id = wanted.id
              WHERE ${inPartition(delivery.queue_id)}
              FOR UPDATE OF delivery SKIP LOCKED))
            RETURNING bucket, visible_at, id, receive_count, first_received_at, sent_at, source,
                      channel, attributes, body, message_group_hash
            """);

    private static final String ORIGINS = """
            SELECT source FROM delivery WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND source IS NOT NULL
            UNION SELECT source FROM fifo_delivery WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND source IS NOT NULL
            """;

    private record Removed(DeliveryRow row, long messageGroupHash) {}

    private final JdbcClient jdbc;
    private final DeliveryRepository standard;
    private final FifoDeliveryRepository fifo;
    private final MessageGroupRepository messageGroups;
    private final DeadLetterMover deadLetters;
    private final UniqueIds ids;
    private final MemoryBudget memory;
    private final DiskSpace disk;

    MessageTransfer(
            JdbcClient jdbc,
            DeliveryRepository standard,
            FifoDeliveryRepository fifo,
            MessageGroupRepository messageGroups,
            DeadLetterMover deadLetters,
            UniqueIds ids,
            MemoryBudget memory,
            DiskSpace disk) {
        this.jdbc = jdbc;
        this.standard = standard;
        this.fifo = fifo;
        this.messageGroups = messageGroups;
        this.deadLetters = deadLetters;
        this.ids = ids;
        this.memory = memory;
        this.disk = disk;
    }

    /** The most bytes of messages to {@link #move} at once, unless a single one is larger. */
    public long maxStepBytes() {
        return Math.min(MAX_STEP_BYTES, memory.maxForBackground());
    }

    /** Whether this server can never move the message, which would have to pass through its memory. */
    public boolean isTooLarge(MoveCandidate message) {
        return message.bytes() > memory.maxMessageBytes();
    }

    /** The messages that are still where somebody has seen them and can be moved. */
    public List<MoveCandidate> seen(Queue source, List<MessagePosition> messages, long now) {
        int consumerGroupId = source.primary().id();
        if (source.isFifo()) {
            return sql(SEEN_FIFO, source, messages)
                    .param("consumerGroupId", ints(messages, message -> consumerGroupId))
                    .param("messageGroup", texts(messages, MessagePosition::messageGroup))
                    .param("sequence", longs(messages, MessagePosition::sequence))
                    .param("now", now)
                    .query((row, n) -> MoveCandidate.of(row))
                    .list();
        }
        List<MessagePosition> visible =
                messages.stream().filter(message -> message.visibleAt() <= now).toList();
        return sql(SEEN, source, visible)
                .param("consumerGroupId", ints(visible, message -> consumerGroupId))
                .param("bucket", ints(visible, MessagePosition::bucket))
                .param("visibleAt", longs(visible, MessagePosition::visibleAt))
                .param("id", longs(visible, MessagePosition::id))
                .query((row, n) -> MoveCandidate.of(row))
                .list();
    }

    /**
     * Moves messages that all have a destination. The message groups of a FIFO queue must be locked. Leaves out messages of a standard
     * queue that others are receiving.
     *
     * @throws QueueChangedException if one of the queues is outdated
     * @throws OverloadedException if the memory budget has no room for the messages now
     */
    public List<Moved> move(Queue source, List<MoveCandidate> messages, Destinations destinations, long now) {
        List<Moved> moved;
        long bytes = messages.stream().mapToLong(MoveCandidate::bytes).sum();
        if (bytes > 0) {
            disk.require(bytes); // the space of the originals is free only after a vacuum
        }
        try (Reservation ignored = memory.tryReserve(bytes).orElseThrow(OverloadedException::new)) {
            if (messages.isEmpty()) {
                moved = List.of();
            } else if (source.key().provider().deadLettersOnTimeout()) {
                moved = moveToEitherKind(source, messages, destinations, now);
            } else if (source.isFifo()) {
                moved = moveFifo(source, messages, destinations, now);
            } else {
                moved = moveStandard(source, messages, destinations, now);
            }
        }
        Set<Queue> queues = new TreeSet<>(Comparator.comparingLong(Queue::id).thenComparingLong(Queue::version));
        queues.add(source);
        moved.forEach(message -> queues.add(message.destination()));
        for (Queue queue : queues) {
            List<Integer> current = jdbc.sql(LOCK_QUEUE)
                    .param("queueId", queue.id())
                    .param("consumerGroupId", queue.primary().id())
                    .param("queueVersion", queue.version())
                    .query((row, n) -> row.getInt(1))
                    .list();
            if (current.isEmpty()) {
                throw new QueueChangedException();
            }
        }
        return moved;
    }

    private List<Moved> moveToEitherKind(
            Queue source, List<MoveCandidate> messages, Destinations destinations, long now) {
        List<Message> removed = source.isFifo()
                ? removeFifo(source, messages, now).stream()
                        .map(FifoRow::message)
                        .toList()
                : remove(source, messages).stream()
                        .map(each -> each.row().message())
                        .toList();
        return deadLetters.redrive(
                removed,
                message -> destinations.find(message.deadLetterSource()).orElseThrow(),
                now);
    }

    private List<Moved> moveStandard(Queue source, List<MoveCandidate> messages, Destinations destinations, long now) {
        List<NewDelivery> rows = new ArrayList<>();
        List<Moved> moved = new ArrayList<>();
        for (Removed removed : remove(source, messages)) {
            DeliveryRow row = removed.row();
            long hash = removed.messageGroupHash();
            Moved message = new Moved(
                    row.id(), ids.next(), destinations.find(row.source()).orElseThrow());
            moved.add(message);
            rows.add(new NewDelivery(
                    message.destination().id(),
                    message.destination().primary().id(),
                    hash == NewDelivery.NO_MESSAGE_GROUP ? Buckets.DEFAULT : Buckets.GROUPED,
                    now,
                    message.newId(),
                    now,
                    row.channel(),
                    hash,
                    row.attributes(),
                    row.body()));
        }
        if (!rows.isEmpty()) {
            standard.insert(rows);
        }
        return moved;
    }

    /**
     * Removes messages of a standard queue, except those that a consumer has received or is receiving. Returns them in
     * the order of their key.
     */
    private List<Removed> remove(Queue source, List<MoveCandidate> messages) {
        int consumerGroupId = source.primary().id();
        List<Removed> removed = sql(REMOVE, source, messages)
                .param("consumerGroupId", ints(messages, message -> consumerGroupId))
                .param("bucket", ints(messages, MoveCandidate::bucket))
                .param("visibleAt", longs(messages, message -> message.key().visibleAt()))
                .param("id", longs(messages, message -> message.key().id()))
                .query((row, n) -> new Removed(DeliveryRow.read(row, n), row.getLong(11)))
                .list();
        removed.sort(Comparator.comparing(
                Removed::row, Comparator.comparingLong(DeliveryRow::visibleAt).thenComparingLong(DeliveryRow::id)));
        return removed;
    }

    private List<Moved> moveFifo(Queue source, List<MoveCandidate> messages, Destinations destinations, long now) {
        List<NewFifoDelivery> rows = new ArrayList<>();
        List<Moved> moved = new ArrayList<>();
        for (FifoRow row : removeFifo(source, messages, now)) {
            Moved message = new Moved(
                    row.id(), ids.next(), destinations.find(row.source()).orElseThrow());
            moved.add(message);
            rows.add(NewFifoDelivery.redriven(row, message.destination(), message.newId(), now));
        }
        fifo.append(rows);
        return moved;
    }

    /** Removes messages of locked message groups, and returns them in the order of their sequence numbers. */
    private List<FifoRow> removeFifo(Queue source, List<MoveCandidate> messages, long now) {
        List<FifoRow> removed = fifo.remove(messages.stream()
                .map(message -> FifoKey.of(
                        source, message.key().messageGroup(), message.key().id()))
                .toList());
        messageGroups.updateHeads(
                removed.stream()
                        .map(row -> MessageGroupKey.of(source, row.messageGroup()))
                        .toList(),
                now);
        return removed;
    }

    /** The names of the queues that the messages of a queue were dead-lettered from. Reads all its messages. */
    List<String> origins(Queue queue) {
        return jdbc.sql(ORIGINS)
                .param("queueId", queue.id())
                .param("consumerGroupId", queue.primary().id())
                .query((row, n) -> row.getString(1))
                .list();
    }

    /** For a statement that joins the keys of so many messages. With the queue in each key, Citus's nodes probe the index for each. */
    private StatementSpec sql(String statement, Queue queue, List<?> keys) {
        return new QueuePartition<>(keys, queue.id(), false)
                .sql(jdbc, statement)
                .param("queueIds", longs(keys, key -> queue.id()));
    }
}
