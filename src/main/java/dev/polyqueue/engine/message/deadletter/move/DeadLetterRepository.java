package dev.polyqueue.engine.message.deadletter.move;

import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.ExhaustedMessage;
import dev.polyqueue.engine.message.fifo.FifoRow;
import dev.polyqueue.engine.message.standard.DeliveryRow;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Finds the messages that are due: they have reached the maximum receive count, and their last visibility timeout ended
 * within their retention period. Also reads and inserts the messages that become new ones when they move.
 */
@Repository
class DeadLetterRepository {

    /**
     * <code>${indexed}</code> is the condition of the partial index {@code delivery_received}.
     * <code>${hasHad(receives)}</code> says that a message has used up its attempts. Its first term is for that index.
     */
    private static final Map<String, String> FRAGMENTS = Map.of(
            "indexed", "receive_count > 0 AND (bucket >= ${defaultBucket} OR channel IS NOT NULL)",
            "hasHad", "receive_count >= %s AND receive_count - previous_receives >= %s");

    /**
     * For each source, finds a message that is due, or else the next one that becomes due within {@code :lookAhead}. It
     * stops at the first one in each of these two spans, and locks nothing.
     *
     * <p>For a FIFO queue, it checks the received messages of each group in which a visibility timeout ends, if the
     * first has had its last receive. Every receive begins with the first message, so no other has had more. The
     * condition on {@code last_sequence} selects an index without the groups whose first message was never received.
     */
    private static final String NEXT_DUE = MessageSql.expand("""
            SELECT source.position, min(due.visible_at) AS due_at
            FROM unnest(:consumerGroupId::int4[], :kind::text[], :receives::int4[], :retention::int8[], :now::int8[])
                 WITH ORDINALITY AS source(consumer_group_id, kind, receives, retention, now, position)
            CROSS JOIN LATERAL (VALUES (0, source.now), (source.now, source.now + :lookAhead)) AS span(after, until)
            CROSS JOIN LATERAL (
              (SELECT visible_at FROM delivery
               WHERE source.kind = 'STANDARD' AND span.after < span.until AND ${inShard(queue_id)}
                 AND consumer_group_id = source.consumer_group_id AND ${indexed} AND ${hasHad(source.receives)}
                 AND visible_at > span.after AND visible_at <= span.until AND visible_at < sent_at + source.retention
               ORDER BY receive_count, visible_at LIMIT 1)
              UNION ALL
              (SELECT message.visible_at FROM fifo_message_group AS seen
               CROSS JOIN LATERAL (
                 SELECT min(visible_at) AS visible_at FROM fifo_delivery
                 WHERE ${inShard(queue_id)} AND consumer_group_id = seen.consumer_group_id
                   AND message_group = seen.message_group
                   AND sequence BETWEEN seen.first_sequence AND ${lastReceived(seen)}
                   AND ${hasHad(source.receives)} AND visible_at < sent_at + source.retention) AS message
               WHERE source.kind = 'FIFO' AND ${inShard(queue_id)} AND consumer_group_id = source.consumer_group_id
                 AND least(ready_at, first_timeout_at) > span.after AND least(ready_at, first_timeout_at) <= span.until
                 AND ${hasMessages(ready_at)} AND last_sequence >= first_sequence AND message.visible_at <= span.until
                 AND (SELECT receive_count FROM fifo_delivery
                      WHERE ${inShard(queue_id)} AND consumer_group_id = seen.consumer_group_id
                        AND message_group = seen.message_group AND sequence = seen.first_sequence) >= source.receives
               ORDER BY least(ready_at, first_timeout_at) LIMIT 1)) AS due
            GROUP BY source.position
            """, FRAGMENTS);

    /**
     * Locks a standard queue's due messages. It finds nothing in a consumer group that was purged or deleted. Content
     * that is shared in {@code payload} does not count, because it stays there.
     */
    private static final String LOCK_DUE = MessageSql.expand("""
            ${holdShard}
            SELECT id, bucket, visible_at, coalesce(${bytesOf(delivery)}, 0) AS bytes FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND ${indexed}
              AND ${hasHad(:receives)} AND visible_at <= :now AND visible_at < sent_at + :retention
              AND coalesce(${bytesOf(delivery)}, 0) <= :maxBytes
              AND EXISTS (SELECT 1 FROM active_consumer_group
                          WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
            ORDER BY receive_count, visible_at LIMIT :limit FOR UPDATE SKIP LOCKED
            """, FRAGMENTS);

    /** Locks the message groups of a FIFO queue that have a due message. */
    private static final String LOCK_DUE_GROUPS = MessageSql.expand("""
            ${holdShard}
            SELECT message_group, first_sequence, ${lastReceived(seen)} AS last_received FROM fifo_message_group AS seen
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND least(ready_at, first_timeout_at) <= :now
              AND ${hasMessages(ready_at)} AND last_sequence >= first_sequence
              AND (SELECT receive_count FROM fifo_delivery
                   WHERE queue_id = :queueId AND consumer_group_id = seen.consumer_group_id
                     AND message_group = seen.message_group AND sequence = seen.first_sequence) >= :receives
              AND (SELECT true FROM fifo_delivery
                   WHERE queue_id = :queueId AND consumer_group_id = seen.consumer_group_id
                     AND message_group = seen.message_group
                     AND sequence BETWEEN seen.first_sequence AND ${lastReceived(seen)}
                     AND ${hasHad(:receives)} AND visible_at <= :now AND visible_at < sent_at + :retention
                   LIMIT 1)
              AND EXISTS (SELECT 1 FROM active_consumer_group
                          WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
            ORDER BY least(ready_at, first_timeout_at), first_sequence LIMIT :limit FOR UPDATE SKIP LOCKED
            """, FRAGMENTS);

    /**
     * Finds the due messages of the locked groups. It checks them again, because only this later snapshot includes the
     * changes of the previous lock holder.
     */
    private static final String DUE_IN_GROUPS = MessageSql.expand("""
            SELECT due.*
            FROM unnest(:messageGroup::text[], :firstSequence::int8[], :lastSequence::int8[])
                 AS locked(message_group, first_sequence, last_sequence)
            CROSS JOIN LATERAL (
              SELECT id, message_group, sequence, visible_at, ${bytesOf(fifo_delivery)} AS bytes FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = locked.message_group
                AND sequence BETWEEN locked.first_sequence AND locked.last_sequence
                AND ${hasHad(:receives)} AND visible_at <= :now AND visible_at < sent_at + :retention
                AND ${bytesOf(fifo_delivery)} <= :maxBytes
              ORDER BY sequence LIMIT :limit) AS due
            LIMIT :limit
            """, FRAGMENTS);

    /** Reads messages of a standard queue, in the order in which they became due. */
    private static final String READ = """
            SELECT message.bucket, message.visible_at, message.id, receive_count, first_received_at, sent_at, source,
                   channel, attributes, body, attempts
            FROM unnest(:bucket::int4[], :visibleAt::int8[], :id::int8[]) AS key(bucket, visible_at, id)
            CROSS JOIN LATERAL (
              SELECT * FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = key.bucket
                AND visible_at = key.visible_at AND id = key.id
              LIMIT 1) AS message
            ORDER BY key.visible_at, key.id
            """;

    /** Reads messages of a FIFO queue, in the given order. */
    private static final String READ_FIFO = """
            SELECT message.message_group, message.sequence, id, receive_count, first_received_at, sent_at, source,
                   attributes, body, attempts
            FROM unnest(:messageGroup::text[], :sequence::int8[]) WITH ORDINALITY AS key(message_group, sequence, number)
            CROSS JOIN LATERAL (
              SELECT * FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = key.message_group AND sequence = key.sequence
              LIMIT 1) AS message
            ORDER BY key.number
            """;

    /**
     * Inserts MNS dead letters and redriven messages. They are new messages, so {@code DEFAULT} discards the old value.
     */
    private static final String INSERT = """
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, id, sent_at, source, attributes, body,
                                  attempts, visible_at, change_id, unconfirmed,
                                  receive_count, previous_receives, first_received_at, channel, message_group_hash)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:bucket::int4[]), unnest(:id::int8[]),
                    unnest(:sentAt::int8[]), unnest(:source::text[]), unnest(:attributes::bytea[]),
                    unnest(:body::bytea[]), unnest(:attempts::bytea[]), :now, DEFAULT, DEFAULT,
                    DEFAULT, DEFAULT, DEFAULT, DEFAULT, DEFAULT)
            """;

    /** @param dueAt when one of the route's messages became due, or else when the next one will; epoch milliseconds */
    record NextDue(DeadLetterRoute route, long dueAt) {

        boolean isDue(Times times) {
            return dueAt <= times.of(route.source().account());
        }
    }

    /** A locked message group, with the sequence numbers between which its received messages lie. */
    private record LockedGroup(String name, long firstSequence, long lastSequence) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;

    DeadLetterRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /** Finds the routes on which a message is due, or will be within {@code lookAheadMillis}. */
    List<NextDue> nextDue(Shard<DeadLetterRoute> shard, Times times, long lookAheadMillis) {
        List<DeadLetterRoute> routes = shard.rows();
        return shard.sql(jdbc, NEXT_DUE)
                .param(
                        "consumerGroupId",
                        ints(routes, route -> route.consumerGroup().id()))
                .param("kind", texts(routes, route -> route.source().kind().name()))
                .param("receives", ints(routes, route -> route.target().maxReceiveCount()))
                .param("retention", longs(routes, DeadLetterRepository::retention))
                .param("now", longs(routes, route -> times.of(route.source().account())))
                .param("lookAhead", lookAheadMillis)
                .query((row, _) -> new NextDue(routes.get(row.getInt("position") - 1), row.getLong("due_at")))
                .list();
    }

    /**
     * Locks due messages, or in a FIFO queue their message groups, and skips those that others have locked.
     *
     * @param maxBytes the size of the largest message to return
     */
    List<ExhaustedMessage> lockDue(DeadLetterRoute route, long now, int limit, long maxBytes) {
        if (route.source().isFifo()) {
            return lockDueInGroups(route, now, limit, maxBytes);
        }
        return dueOn(route, LOCK_DUE, now)
                .param("maxBytes", maxBytes)
                .param("limit", limit)
                .query((row, _) -> ExhaustedMessage.standard(
                        row.getLong("id"), row.getInt("bucket"), row.getLong("visible_at"), row.getLong("bytes")))
                .list();
    }

    private List<ExhaustedMessage> lockDueInGroups(DeadLetterRoute route, long now, int limit, long maxBytes) {
        List<LockedGroup> groups = dueOn(route, LOCK_DUE_GROUPS, now)
                .param("limit", limit)
                .query((row, _) -> new LockedGroup(
                        row.getString("message_group"), row.getLong("first_sequence"), row.getLong("last_received")))
                .list();
        return groups.isEmpty()
                ? List.of()
                : dueOn(route, DUE_IN_GROUPS, now)
                        .param("maxBytes", maxBytes)
                        .param("messageGroup", texts(groups, LockedGroup::name))
                        .param("firstSequence", longs(groups, LockedGroup::firstSequence))
                        .param("lastSequence", longs(groups, LockedGroup::lastSequence))
                        .param("limit", limit)
                        .query((row, _) -> ExhaustedMessage.fifo(
                                row.getLong("id"),
                                row.getString("message_group"),
                                row.getLong("sequence"),
                                row.getLong("visible_at"),
                                row.getLong("bytes")))
                        .list();
    }

    /** Reads locked messages, in the order in which they must arrive in the target. */
    List<Message> read(DeadLetterRoute route, List<ExhaustedMessage> messages) {
        return route.source().isFifo()
                ? on(route, READ_FIFO)
                        .param("messageGroup", texts(messages, ExhaustedMessage::messageGroup))
                        .param("sequence", longs(messages, ExhaustedMessage::sequence))
                        .query((row, n) -> FifoRow.read(row, n).message())
                        .list()
                : on(route, READ)
                        .param("bucket", ints(messages, ExhaustedMessage::bucket))
                        .param("visibleAt", longs(messages, ExhaustedMessage::visibleAt))
                        .param("id", longs(messages, ExhaustedMessage::id))
                        .query((row, n) -> DeliveryRow.read(row, n).message())
                        .list();
    }

    /** Adds messages to standard queues, where they are visible at once. */
    void insert(List<IncomingMessage> rows, long now) {
        distribution.split(rows, row -> row.queue().id()).forEach(part -> insert(part, now));
    }

    private void insert(QueuePartition<IncomingMessage> part, long now) {
        List<IncomingMessage> rows = part.rows();
        part.insert(jdbc, INSERT, longs(rows, row -> row.queue().id()))
                .param(
                        "consumerGroupId",
                        ints(rows, row -> row.queue().primary().id()))
                .param("bucket", ints(rows, row -> row.message().bucket()))
                .param("id", longs(rows, IncomingMessage::id))
                .param("sentAt", longs(rows, IncomingMessage::sentAt))
                .param("source", texts(rows, IncomingMessage::source))
                .param(
                        "attributes",
                        bytes(rows, row -> PackedAttributes.pack(row.message().attributes())))
                .param("body", bytes(rows, row -> row.message().body()))
                .param("attempts", bytes(rows, row -> row.attempts().packed()))
                .param("now", now)
                .update();
    }

    private StatementSpec on(DeadLetterRoute route, String sql) {
        return jdbc.sql(sql)
                .param("queueId", route.source().id())
                .param("consumerGroupId", route.consumerGroup().id());
    }

    private StatementSpec dueOn(DeadLetterRoute route, String sql, long now) {
        return on(route, sql)
                .param("receives", route.target().maxReceiveCount())
                .param("retention", retention(route))
                .param("now", now);
    }

    private static long retention(DeadLetterRoute route) {
        return route.source().settings().retention().toMillis();
    }
}
