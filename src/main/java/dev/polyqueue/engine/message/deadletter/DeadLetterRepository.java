package dev.polyqueue.engine.message.deadletter;

import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.message.MessageSql;
import dev.polyqueue.engine.message.PackedAttributes;
import dev.polyqueue.engine.message.fifo.FifoRow;
import dev.polyqueue.engine.message.standard.DeliveryRow;
import dev.polyqueue.engine.time.Clocks.Times;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Finds MNS dead letters that are due. A message is due if it has reached the maximum receive count, and its last
 * visibility timeout ended within its retention period. In standard queues, only messages with a priority are found,
 * because the index {@code delivery_received} holds no others.
 */
@Repository
class DeadLetterRepository {

    /**
     * Tells which source queues have a due dead letter. It stops at the first one of each queue, and locks nothing.
     *
     * <p>For a standard queue, the conditions on the receive count, bucket and channel repeat those of the partial
     * index {@code delivery_received}. For a FIFO queue, it checks the first message of each ready group, since MNS
     * delivers no other. {@code last_sequence} saves that lookup for groups whose first message was never received.
     */
    private static final String ANY_DUE = MessageSql.expand("""
            SELECT source.position
            FROM unnest(:consumerGroupId::int4[], :kind::text[], :receives::int4[], :retention::int8[], :now::int8[])
                 WITH ORDINALITY AS source(consumer_group_id, kind, receives, retention, now, position)
            CROSS JOIN LATERAL (
              (SELECT 1 FROM delivery
               WHERE source.kind = 'STANDARD' AND ${inShard(queue_id)} AND consumer_group_id = source.consumer_group_id
                 AND receive_count > 0 AND bucket > ${defaultBucket} AND channel IS NULL
                 AND receive_count >= source.receives AND visible_at <= source.now
                 AND visible_at < sent_at + source.retention
               ORDER BY receive_count, visible_at LIMIT 1)
              UNION ALL
              (SELECT 1 FROM fifo_message_group AS ready
               WHERE source.kind = 'FIFO' AND ${inShard(queue_id)} AND consumer_group_id = source.consumer_group_id
                 AND ready_at <= source.now AND ${hasMessages(ready_at)} AND last_sequence >= first_sequence
                 AND (SELECT receive_count >= source.receives AND visible_at < sent_at + source.retention
                      FROM fifo_delivery
                      WHERE ${inShard(queue_id)} AND consumer_group_id = ready.consumer_group_id
                        AND message_group = ready.message_group AND sequence = ready.first_sequence)
               ORDER BY ready_at, first_sequence LIMIT 1)) AS due
            """);

    /**
     * Locks the due dead letters of a standard queue, and reads them while their running total fits into
     * {@code :maxBytes}. It finds nothing in a consumer group that was purged or deleted.
     */
    private static final String LOCK_DUE = MessageSql.expand("""
            ${holdShard}
            SELECT bucket, visible_at, id, receive_count, first_received_at, sent_at, source, channel, attributes, body
            FROM (
              SELECT *, sum(${bytesOf(due)}) OVER (ROWS UNBOUNDED PRECEDING) AS bytes
              FROM (
                SELECT * FROM delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                  AND receive_count > 0 AND bucket > ${defaultBucket} AND channel IS NULL
                  AND receive_count >= :receives AND visible_at <= :now AND visible_at < sent_at + :retention
                  AND ${bytesOf(delivery)} <= :maxBytes
                  AND EXISTS (SELECT 1 FROM active_consumer_group
                              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
                ORDER BY receive_count, visible_at LIMIT :limit FOR UPDATE SKIP LOCKED) AS due) AS measured
            WHERE bytes <= :maxBytes
            """);

    /**
     * Locks the message groups of a FIFO queue whose first message is a due dead letter. No index knows these, so the
     * search is bounded: the subquery with {@code OFFSET} ends it after the {@code :lookAhead} groups that have been
     * ready for longest.
     */
    private static final String LOCK_DUE_GROUPS = MessageSql.expand("""
            ${holdShard}
            SELECT message_group, first_sequence FROM fifo_message_group AS ready
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND ${hasMessages(ready_at)} AND last_sequence >= first_sequence
              AND ready_at <= coalesce((
                SELECT ready_at FROM fifo_message_group
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                  AND ready_at <= :now AND ${hasMessages(ready_at)}
                ORDER BY ready_at OFFSET :lookAhead LIMIT 1), :now)
              AND (SELECT receive_count >= :receives AND visible_at < sent_at + :retention FROM fifo_delivery
                   WHERE queue_id = :queueId AND consumer_group_id = ready.consumer_group_id
                     AND message_group = ready.message_group AND sequence = ready.first_sequence)
              AND EXISTS (SELECT 1 FROM active_consumer_group
                          WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
            ORDER BY ready_at, first_sequence LIMIT :limit FOR UPDATE SKIP LOCKED
            """);

    /**
     * Reads the first messages of the locked groups while their running total fits into {@code :maxBytes}. It checks
     * again that each is due, because only this later snapshot includes the changes of the previous lock holder.
     */
    private static final String DUE_HEADS = MessageSql.expand("""
            SELECT * FROM (
              SELECT head.*, sum(${bytesOf(head)}) OVER (ROWS UNBOUNDED PRECEDING) AS bytes
              FROM unnest(:messageGroup::text[], :sequence::int8[]) AS locked(message_group, sequence)
              CROSS JOIN LATERAL (
                SELECT message_group, sequence, id, receive_count, first_received_at, sent_at, source, attributes, body
                FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                  AND message_group = locked.message_group AND sequence = locked.sequence
                  AND receive_count >= :receives AND visible_at <= :now AND visible_at < sent_at + :retention
                  AND ${bytesOf(fifo_delivery)} <= :maxBytes
                LIMIT 1) AS head) AS measured
            WHERE bytes <= :maxBytes
            """);

    private static final String INSERT = """
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, id, sent_at, source, attributes, body,
                                  visible_at)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:bucket::int4[]), unnest(:id::int8[]),
                    unnest(:sentAt::int8[]), unnest(:source::text[]), unnest(:attributes::bytea[]),
                    unnest(:body::bytea[]), :now)
            """;

    private record Head(String messageGroup, long sequence) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;

    DeadLetterRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /** Returns the routes on which a dead letter is due. For a FIFO queue, this may read all ready message groups. */
    List<DeadLetterRoute> withDue(Shard<DeadLetterRoute> shard, Times times) {
        List<DeadLetterRoute> routes = shard.rows();
        return shard.sql(jdbc, ANY_DUE)
                .param(
                        "consumerGroupId",
                        ints(routes, route -> route.source().primary().id()))
                .param("kind", texts(routes, route -> route.source().kind().name()))
                .param("receives", ints(routes, route -> route.target().maxReceiveCount()))
                .param("retention", longs(routes, DeadLetterRepository::retention))
                .param("now", longs(routes, route -> times.of(route.source().account())))
                .query((row, n) -> routes.get(row.getInt("position") - 1))
                .list();
    }

    /** Locks and reads as many due dead letters of a standard queue as fit into {@code maxBytes}. */
    List<DeliveryRow> lockDue(DeadLetterRoute route, long now, int limit, long maxBytes) {
        return on(route, LOCK_DUE, now)
                .param("maxBytes", maxBytes)
                .param("limit", limit)
                .query(DeliveryRow::read)
                .list();
    }

    /**
     * Reads as many due dead letters of a FIFO queue as fit into {@code maxBytes}, and locks their message groups.
     *
     * @param lookAhead the number of message groups to look at, starting with the one that has been ready for longest
     */
    List<FifoRow> lockDueHeads(DeadLetterRoute route, long now, int limit, long maxBytes, int lookAhead) {
        List<Head> heads = on(route, LOCK_DUE_GROUPS, now)
                .param("limit", limit)
                .param("lookAhead", lookAhead)
                .query((row, n) -> new Head(row.getString("message_group"), row.getLong("first_sequence")))
                .list();
        return heads.isEmpty()
                ? List.of()
                : on(route, DUE_HEADS, now)
                        .param("maxBytes", maxBytes)
                        .param("messageGroup", texts(heads, Head::messageGroup))
                        .param("sequence", longs(heads, Head::sequence))
                        .query(FifoRow::read)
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
                .param("now", now)
                .update();
    }

    private StatementSpec on(DeadLetterRoute route, String sql, long now) {
        return jdbc.sql(sql)
                .param("queueId", route.source().id())
                .param("consumerGroupId", route.source().primary().id())
                .param("receives", route.target().maxReceiveCount())
                .param("retention", retention(route))
                .param("now", now);
    }

    private static long retention(DeadLetterRoute route) {
        return route.source().settings().retention().toMillis();
    }
}
