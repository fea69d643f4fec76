package dev.polyqueue.engine.bulk;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.store.MessageSql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Finds where selected messages are now, and what their latest receive is. */
@Repository
class CurrentMessageRepository {

    /** No receive takes this many messages from a message group, and it always takes the first ones. */
    private static final int MAX_BATCH = 50;

    private static final String LOCK = MessageSql.expand("""
            ${holdShard}
            SELECT found.*, '' AS message_group, 0 AS sequence
            FROM unnest(:bucket::int4[], :visibleAt::int8[], :id::int8[]) AS wanted(bucket, visible_at, id)
            CROSS JOIN LATERAL (
              SELECT bucket, visible_at, id, receive_count, attempts FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :groupId
                AND bucket = wanted.bucket AND visible_at = wanted.visible_at AND id = wanted.id
              LIMIT 1 FOR UPDATE SKIP LOCKED) AS found
            """);

    private static final String FOLLOW = MessageSql.expand("""
            SELECT found.bucket, found.visible_at, found.id, found.receive_count, found.attempts,
                   '' AS message_group, 0 AS sequence
            FROM ${locatedDeliveries}
            """);

    private static final String SEARCH = """
            SELECT bucket, visible_at, id, receive_count, attempts, '' AS message_group, 0 AS sequence FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :groupId AND id = ANY (:id::int8[])
            """;

    private static final String FIND_FIFO = MessageSql.expand("""
            SELECT ${defaultBucket} AS bucket, found.*
            FROM unnest(:messageGroup::text[], :sequence::int8[]) AS wanted(message_group, sequence)
            CROSS JOIN LATERAL (
              SELECT visible_at, id, receive_count, attempts, message_group, sequence FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :groupId
                AND message_group = wanted.message_group AND sequence = wanted.sequence
              LIMIT 1) AS found
            """);

    private static final String HEADS = MessageSql.expand("""
            SELECT ${defaultBucket} AS bucket, found.*
            FROM (SELECT DISTINCT unnest(:messageGroup::text[]) AS message_group) AS wanted
            CROSS JOIN LATERAL (
              SELECT visible_at, id, receive_count, attempts, message_group, sequence FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :groupId AND message_group = wanted.message_group
              ORDER BY sequence LIMIT ${maxBatch}) AS found
            WHERE found.receive_count > 0
            """, Map.of("maxBatch", MAX_BATCH));

    /** A message as it is now. */
    record Current(Queued position, int receiveCount, Attempts attempts) {

        long id() {
            return position.id();
        }

        boolean isInFlight(long now) {
            return receiveCount > 0 && position.visibleAt() > now;
        }

        long receivedAt() {
            return attempts.latest().map(DeliveryAttempt::receivedAt).orElse(0L);
        }
    }

    private final JdbcClient jdbc;

    CurrentMessageRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Locks the standard messages that are at exactly these positions, except those that others have locked. */
    List<Current> lock(BulkOperation operation, Collection<Queued> messages) {
        return query(LOCK, operation, messages);
    }

    /** Finds standard messages after any move but their first receive, which leaves no trace. */
    List<Current> follow(BulkOperation operation, Collection<Queued> messages) {
        return query(FOLLOW, operation, messages);
    }

    /** Finds standard messages wherever they are. This reads the index of the whole consumer group. */
    List<Current> search(BulkOperation operation, Collection<Queued> messages) {
        return query(SEARCH, operation, messages);
    }

    List<Current> findFifo(BulkOperation operation, Collection<Queued> messages) {
        return query(FIND_FIFO, operation, messages);
    }

    /** Finds all received messages in the message groups of the given ones. */
    List<Current> findReceivedInGroups(BulkOperation operation, Collection<Queued> messages) {
        return query(HEADS, operation, messages);
    }

    private List<Current> query(String statement, BulkOperation operation, Collection<Queued> messages) {
        if (messages.isEmpty()) {
            return List.of();
        }
        List<Queued> keys = List.copyOf(messages);
        long queueId = operation.queue().id();
        int groupId = operation.consumerGroup().id();
        return QueuePartition.of(queueId, keys)
                .sql(jdbc, statement)
                .param("groupId", groupId)
                .param("queueIds", longs(keys, _ -> queueId))
                .param("consumerGroupId", ints(keys, _ -> groupId))
                .param("bucket", ints(keys, Queued::bucket))
                .param("visibleAt", longs(keys, Queued::visibleAt))
                .param("id", longs(keys, Queued::id))
                .param("messageGroup", texts(keys, Queued::messageGroup))
                .param("sequence", longs(keys, Queued::sequence))
                .query((row, _) -> current(row))
                .list();
    }

    private static Current current(ResultSet row) throws SQLException {
        int receiveCount = row.getInt("receive_count");
        Attempts attempts = Attempts.stored(row.getBytes("attempts"));
        Queued position = new Queued(
                row.getInt("bucket"),
                row.getLong("visible_at"),
                row.getLong("id"),
                row.getLong("sequence"),
                row.getString("message_group"),
                Queued.lastReceive(receiveCount, attempts));
        return new Current(position, receiveCount, attempts);
    }
}
