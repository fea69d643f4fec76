package dev.polyqueue.engine.redrive;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.standard.DeliveryRow;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.Queue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Finds, locks and removes the messages that a redrive moves out of a queue's primary consumer group. */
@Repository
class MovableMessageRepository {

    /**
     * Reads the next page of a standard queue. The primary key orders messages only within a bucket, so this takes a
     * page from each bucket of SQS and MNS and merges them. A receive moves a message to another bucket, but also
     * raises {@code visible_at}, so it cannot put the message before the cursor.
     */
    private static final String NEXT = MessageSql.expand("""
            SELECT message.* FROM generate_series(${groupedReceivedBucket}, ${maxPriority}) AS part(bucket)
            CROSS JOIN LATERAL (
              SELECT '' AS message_group, visible_at, id, sent_at, source,
                     coalesce(octet_length(attributes), 0) + coalesce(octet_length(body), 0) AS bytes, bucket
              FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND bucket = part.bucket AND (visible_at, id) > (:afterVisibleAt, :afterId) AND visible_at <= :visibleAt
              ORDER BY visible_at, id LIMIT :limit) AS message
            ORDER BY visible_at, id LIMIT :limit
            """);

    /** Reads the next page of a FIFO queue, one message group after another. */
    private static final String NEXT_FIFO = MessageSql.expand("""
            SELECT message_group, visible_at, sequence AS id, sent_at, source,
                   ${bytesOf(fifo_delivery)} AS bytes, ${defaultBucket} AS bucket
            FROM fifo_delivery WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND (message_group, sequence) > (:afterMessageGroup, :afterSequence)
            ORDER BY message_group, sequence LIMIT :limit
            """);

    /**
     * Locks the rows of the given message groups, and skips those that another transaction holds. Reading by descending
     * version finds the current row before any dead ones.
     */
    private static final String LOCK_MESSAGE_GROUPS = MessageSql.expand("""
            ${holdShard}
            SELECT wanted.message_group FROM unnest(:messageGroup::text[]) AS wanted(message_group)
            CROSS JOIN LATERAL (
              SELECT 1 FROM fifo_message_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = wanted.message_group
              ORDER BY version DESC LIMIT 1 FOR UPDATE SKIP LOCKED) AS latest
            """);

    /**
     * Keeps a queue from being purged or deleted until the end of the transaction, because messages moved there in the
     * meantime would be lost.
     */
    private static final String LOCK_QUEUE = """
            SELECT 1 FROM active_consumer_group
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND queue_version = :queueVersion
            FOR KEY SHARE
            """;

    /** Finds the deliveries that are still at the given positions. A receive changes the position. */
    private static final String FIND_AT = MessageSql.expand("""
            SELECT '' AS message_group, delivery.visible_at, delivery.id, delivery.sent_at, delivery.source,
                   coalesce(octet_length(delivery.attributes), 0) + coalesce(octet_length(delivery.body), 0) AS bytes,
                   delivery.bucket
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
                 AS seen(queue_id, consumer_group_id, bucket, visible_at, id)
            JOIN delivery ON ${deliveryIsAt(seen)}
            """);

    // As in a receive, a hidden message blocks the later messages of its group.
    private static final String FIND_AT_FIFO = MessageSql.expand("""
            SELECT message.message_group, message.visible_at, message.sequence AS id, message.sent_at, message.source,
                   ${bytesOf(message)} AS bytes, ${defaultBucket} AS bucket
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[])
                 AS seen(queue_id, consumer_group_id, message_group, sequence)
            JOIN fifo_delivery AS message ON ${fifoMessageIsAt(seen)}
            WHERE NOT EXISTS (
              SELECT 1 FROM fifo_delivery AS earlier
              WHERE ${inPartition(earlier.queue_id)}
                AND earlier.consumer_group_id = seen.consumer_group_id AND earlier.message_group = seen.message_group
                AND earlier.sequence <= seen.sequence AND earlier.visible_at > :now)
            """);

    private static final String FIRST_HIDDEN = """
            SELECT wanted.message_group, hidden.sequence
            FROM unnest(:messageGroup::text[], :afterSequence::int8[], :sequence::int8[])
                 AS wanted(message_group, after, until)
            CROSS JOIN LATERAL (
              SELECT sequence FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = wanted.message_group AND sequence > wanted.after AND sequence <= wanted.until
                AND visible_at > :now
              ORDER BY sequence LIMIT 1) AS hidden
            """;

    private static final String REMOVE = MessageSql.expand("""
            DELETE FROM delivery WHERE ${lockedAtPositions}
            RETURNING bucket, visible_at, id, receive_count, first_received_at, sent_at, source,
                      channel, attributes, body, message_group_hash, attempts
            """);

    private static final String ORIGINS = """
            SELECT source FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND source IS NOT NULL
            UNION SELECT source FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND source IS NOT NULL
            """;

    record Removed(DeliveryRow row, long messageGroupHash) {}

    private final JdbcClient jdbc;

    MovableMessageRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Reads the messages after a cursor, in primary key order.
     *
     * @param visibleAt skips standard messages that become visible later. FIFO messages are all returned, because a
     *     hidden one blocks the rest of its group
     */
    List<MoveCandidate> nextPage(Queue source, MoveCursor after, long visibleAt, int limit) {
        StatementSpec select = source.isFifo()
                ? jdbc.sql(NEXT_FIFO)
                        .param("afterMessageGroup", after.messageGroup())
                        .param("afterSequence", after.id())
                : jdbc.sql(NEXT)
                        .param("afterVisibleAt", after.visibleAt())
                        .param("afterId", after.id())
                        .param("visibleAt", visibleAt);
        return select.param("queueId", source.id())
                .param("consumerGroupId", source.primary().id())
                .param("limit", limit)
                .query((row, _) -> MoveCandidate.of(row))
                .list();
    }

    /** Returns those of the messages that are still at the given positions, and can be moved. */
    List<MoveCandidate> findAt(Queue source, int consumerGroupId, List<Queued> messages, long now) {
        if (source.isFifo()) {
            return sql(FIND_AT_FIFO, source, messages)
                    .param("consumerGroupId", ints(messages, _ -> consumerGroupId))
                    .param("messageGroup", texts(messages, Queued::messageGroup))
                    .param("sequence", longs(messages, Queued::sequence))
                    .param("now", now)
                    .query((row, _) -> MoveCandidate.of(row))
                    .list();
        }
        List<Queued> visible =
                messages.stream().filter(message -> message.visibleAt() <= now).toList();
        return sql(FIND_AT, source, visible)
                .param("consumerGroupId", ints(visible, _ -> consumerGroupId))
                .param("bucket", ints(visible, Queued::bucket))
                .param("visibleAt", longs(visible, Queued::visibleAt))
                .param("id", longs(visible, Queued::id))
                .query((row, _) -> MoveCandidate.of(row))
                .list();
    }

    /** See {@link MessageTransfer#firstHidden}. */
    Map<String, Long> firstHidden(
            Queue source, int consumerGroupId, Map<String, Long> after, Map<String, Long> until, long now) {
        Map<String, Long> hidden = new HashMap<>();
        jdbc.sql(FIRST_HIDDEN)
                .param("queueId", source.id())
                .param("consumerGroupId", consumerGroupId)
                .param("messageGroup", texts(until.keySet(), group -> group))
                .param("afterSequence", longs(until.keySet(), group -> after.getOrDefault(group, Long.MIN_VALUE)))
                .param("sequence", longs(until.values(), Long::longValue))
                .param("now", now)
                .query(row -> {
                    hidden.put(row.getString("message_group"), row.getLong("sequence"));
                });
        return hidden;
    }

    /** Locks the message groups of some messages, except those in use, and returns the locked ones. */
    Set<String> lockMessageGroups(Queue source, List<MoveCandidate> messages) {
        List<String> wanted = messages.stream()
                .map(message -> message.key().messageGroup())
                .distinct()
                .toList();
        return new HashSet<>(jdbc.sql(LOCK_MESSAGE_GROUPS)
                .param("messageGroup", texts(wanted, group -> group))
                .param("queueId", source.id())
                .param("consumerGroupId", source.primary().id())
                .query((row, _) -> row.getString("message_group"))
                .list());
    }

    /** Keeps a queue from being purged or deleted. Returns false if it has changed since the caller read it. */
    boolean lockIfCurrent(Queue queue) {
        return !jdbc.sql(LOCK_QUEUE)
                .param("queueId", queue.id())
                .param("consumerGroupId", queue.primary().id())
                .param("queueVersion", queue.version())
                .query((_, _) -> true)
                .list()
                .isEmpty();
    }

    /**
     * Removes messages of a standard queue, except those that a consumer has received or is receiving. Returns them in
     * the order of their key.
     */
    List<Removed> remove(Queue source, List<MoveCandidate> messages) {
        int consumerGroupId = source.primary().id();
        List<Removed> removed = sql(REMOVE, source, messages)
                .param("consumerGroupId", ints(messages, _ -> consumerGroupId))
                .param("bucket", ints(messages, MoveCandidate::bucket))
                .param("visibleAt", longs(messages, message -> message.key().visibleAt()))
                .param("id", longs(messages, message -> message.key().id()))
                .query((row, n) -> new Removed(DeliveryRow.read(row, n), row.getLong("message_group_hash")))
                .list();
        removed.sort(Comparator.comparing(
                Removed::row, Comparator.comparingLong(DeliveryRow::visibleAt).thenComparingLong(DeliveryRow::id)));
        return removed;
    }

    /** The names of the queues that the messages of a queue were dead-lettered from. Reads all its messages. */
    List<String> origins(Queue queue) {
        return jdbc.sql(ORIGINS)
                .param("queueId", queue.id())
                .param("consumerGroupId", queue.primary().id())
                .query((row, _) -> row.getString("source"))
                .list();
    }

    /** Begins a statement that joins message keys. Each key includes the queue, so that Citus uses the index. */
    private StatementSpec sql(String statement, Queue queue, List<?> keys) {
        return QueuePartition.of(queue.id(), keys).sql(jdbc, statement).param("queueIds", longs(keys, _ -> queue.id()));
    }
}
