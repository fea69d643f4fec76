package dev.polyqueue.engine.message.maintenance;

import dev.polyqueue.engine.database.AccountTimes;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.time.Clocks.Times;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** The statements of {@link MessageMaintenanceService}. Those that change rows return how many. */
@Repository
class MessageMaintenanceRepository {

    private static final int ROWS = 1_000;
    private static final int MESSAGE_GROUPS = 100;

    /**
     * Deletes messages that have been visible for longer than the retention period, whenever they were sent. Leaves those of MNS that
     * became dead letters before they expired, and have not moved yet, as after an outage.
     */
    private static final String EXPIRED = """
            WITH gone AS (
              DELETE FROM delivery WHERE ctid = ANY (ARRAY(
                SELECT expired.row_id
                FROM queue
                LEFT JOIN unnest(:accounts::text[], :times::int8[]) AS own(account, time)
                  ON own.account = queue.account
                JOIN consumer_group ON consumer_group.queue_id = queue.id
                CROSS JOIN LATERAL (
                  WITH RECURSIVE walk AS (
                    (SELECT bucket FROM delivery WHERE consumer_group_id = consumer_group.consumer_group_id
                     ORDER BY consumer_group_id, bucket LIMIT 1)
                    UNION ALL
                    SELECT (SELECT delivery.bucket FROM delivery
                            WHERE delivery.consumer_group_id = consumer_group.consumer_group_id AND delivery.bucket > walk.bucket
                            ORDER BY delivery.consumer_group_id, delivery.bucket LIMIT 1)
                    FROM walk WHERE walk.bucket IS NOT NULL)
                  SELECT bucket FROM walk WHERE bucket IS NOT NULL) AS used(bucket)
                CROSS JOIN LATERAL (
                  SELECT ctid AS row_id FROM delivery
                  WHERE consumer_group_id = consumer_group.consumer_group_id AND bucket = used.bucket
                    AND visible_at <= coalesce(own.time, :now) - queue.retention_ms
                    AND (queue.dialect = 'MNS' AND receive_count >= queue.max_receive_count AND visible_at < sent_at + queue.retention_ms
                         AND EXISTS (SELECT 1 FROM queue AS target
                                     WHERE (target.dialect, target.account, target.region, target.name)
                                         = (queue.dialect, queue.account, queue.region, queue.dead_letter_queue))) IS NOT TRUE
                  ORDER BY visible_at, id LIMIT :limit FOR UPDATE SKIP LOCKED) AS expired
                WHERE queue.kind = 'STANDARD'))
              RETURNING consumer_group_id, id)
            SELECT consumer_group.queue_id, array_agg(gone.id)
            FROM gone JOIN consumer_group ON consumer_group.consumer_group_id = gone.consumer_group_id
            GROUP BY consumer_group.queue_id
            """;

    /**
     * Locks message groups whose first message has expired, and returns the time of their account with them. In MNS, a message may be
     * delayed for days beyond its expiry, and must not block its group for so long.
     */
    private static final String LOCK_EXPIRED_GROUPS = """
            SELECT fifo_message_group.consumer_group_id, fifo_message_group.message_group, coalesce(own.time, :now)
            FROM fifo_message_group
            JOIN consumer_group ON consumer_group.consumer_group_id = fifo_message_group.consumer_group_id
            JOIN queue ON queue.id = consumer_group.queue_id
            LEFT JOIN unnest(:accounts::text[], :times::int8[]) AS own(account, time) ON own.account = queue.account
            WHERE (fifo_message_group.consumer_group_id, fifo_message_group.message_group) IN (
              SELECT expired.consumer_group_id, expired.message_group
              FROM queue
              LEFT JOIN unnest(:accounts::text[], :times::int8[]) AS own(account, time) ON own.account = queue.account
              JOIN consumer_group ON consumer_group.queue_id = queue.id
              CROSS JOIN LATERAL (
                (SELECT consumer_group_id, message_group FROM fifo_message_group
                 WHERE consumer_group_id = consumer_group.consumer_group_id
                   AND ready_at <= coalesce(own.time, :now) - queue.retention_ms AND ready_at < 9000000000000000000
                 ORDER BY ready_at LIMIT :limit)
                UNION ALL
                (SELECT consumer_group_id, message_group FROM fifo_message_group AS blocked
                 WHERE queue.dialect = 'MNS' AND consumer_group_id = consumer_group.consumer_group_id
                   AND ready_at > coalesce(own.time, :now) AND ready_at < 9000000000000000000
                   AND (SELECT sent_at FROM fifo_delivery
                        WHERE consumer_group_id = blocked.consumer_group_id AND message_group = blocked.message_group
                          AND sequence = blocked.first_sequence) <= coalesce(own.time, :now) - queue.retention_ms
                 ORDER BY ready_at LIMIT :limit)) AS expired
              WHERE queue.kind = 'FIFO')
            ORDER BY fifo_message_group.consumer_group_id, fifo_message_group.message_group LIMIT :limit FOR UPDATE OF fifo_message_group SKIP LOCKED
            """;

    /** Deletes the expired messages of a locked message group, except dead letters as in {@link #EXPIRED}. */
    private static final String EXPIRED_FIFO = """
            WITH gone AS (
              DELETE FROM fifo_delivery
              USING consumer_group, queue
              WHERE fifo_delivery.consumer_group_id = :consumerGroupId AND fifo_delivery.message_group = :messageGroup
                AND consumer_group.consumer_group_id = :consumerGroupId AND queue.id = consumer_group.queue_id
                AND fifo_delivery.sent_at <= :now - queue.retention_ms
                AND (queue.dialect = 'MNS' AND receive_count >= queue.max_receive_count AND visible_at < sent_at + queue.retention_ms
                     AND EXISTS (SELECT 1 FROM queue AS target
                                 WHERE (target.dialect, target.account, target.region, target.name)
                                     = (queue.dialect, queue.account, queue.region, queue.dead_letter_queue))) IS NOT TRUE
              RETURNING queue.id AS queue_id, fifo_delivery.id)
            SELECT queue_id, array_agg(id) FROM gone GROUP BY queue_id
            """;

    /** Removes message groups that have been empty for a while. */
    private static final String EMPTY_GROUPS = """
            DELETE FROM fifo_message_group WHERE ctid = ANY (ARRAY(
              SELECT empty.row_id
              FROM queue
              JOIN consumer_group ON consumer_group.queue_id = queue.id
              CROSS JOIN LATERAL (
                SELECT ctid AS row_id FROM fifo_message_group
                WHERE consumer_group_id = consumer_group.consumer_group_id
                  AND ready_at > 9000000000000000000 + :from AND ready_at <= 9000000000000000000 + :until
                  AND ready_at >= 9000000000000000000
                ORDER BY ready_at LIMIT :limit FOR UPDATE SKIP LOCKED) AS empty
              WHERE queue.kind = 'FIFO'))
            """;

    /** Locks a discarded group that no node uses any more. */
    private static final String DISCARDED = """
            SELECT consumer_group_id, queue_id FROM discarded_consumer_group WHERE since <= :until
            ORDER BY since LIMIT 1 FOR UPDATE SKIP LOCKED
            """;

    /** Each deletes some rows of a discarded group. */
    private static final List<String> DISCARDED_ROWS = List.of(
            "DELETE FROM delivery WHERE ctid = ANY (ARRAY("
                    + "SELECT ctid FROM delivery WHERE consumer_group_id = :consumerGroupId LIMIT :limit))",
            "DELETE FROM fifo_delivery WHERE ctid = ANY (ARRAY("
                    + "SELECT ctid FROM fifo_delivery WHERE consumer_group_id = :consumerGroupId LIMIT :limit))",
            "DELETE FROM fifo_message_group WHERE ctid = ANY (ARRAY("
                    + "SELECT ctid FROM fifo_message_group WHERE consumer_group_id = :consumerGroupId LIMIT :limit))",
            "DELETE FROM fifo_deduplication WHERE ctid = ANY (ARRAY("
                    + "SELECT ctid FROM fifo_deduplication WHERE consumer_group_id = :consumerGroupId LIMIT :limit))",
            "DELETE FROM moved_delivery WHERE ctid = ANY (ARRAY("
                    + "SELECT ctid FROM moved_delivery WHERE consumer_group_id = :consumerGroupId LIMIT :limit))",
            "DELETE FROM receive_attempt WHERE ctid = ANY (ARRAY("
                    + "SELECT ctid FROM receive_attempt WHERE consumer_group_id = :consumerGroupId LIMIT :limit))");

    /** Deletes some payloads of a deleted queue. */
    private static final String DISCARDED_PAYLOADS = """
            DELETE FROM payload
            WHERE NOT EXISTS (SELECT 1 FROM queue WHERE id = :queueId) AND ctid = ANY (ARRAY(
              SELECT ctid FROM payload WHERE queue_id = :queueId LIMIT :limit))
            """;

    private static final String FORGET_GROUP =
            "DELETE FROM discarded_consumer_group WHERE consumer_group_id = :consumerGroupId";

    private static final String OLD_DEDUPLICATION = """
            DELETE FROM fifo_deduplication WHERE ctid = ANY (ARRAY(
              SELECT ctid FROM fifo_deduplication WHERE expires_at > :from AND expires_at <= :until
              ORDER BY expires_at LIMIT :limit FOR UPDATE SKIP LOCKED))
            """;

    private static final String OLD_ATTEMPTS = """
            DELETE FROM receive_attempt WHERE ctid = ANY (ARRAY(
              SELECT ctid FROM receive_attempt WHERE expires_at > :from AND expires_at <= :until
              ORDER BY expires_at LIMIT :limit FOR UPDATE SKIP LOCKED))
            """;

    /** The next entries of moved_delivery, and whether each delivery is still at that position. */
    private static final String MOVES = """
            SELECT consumer_group_id, id, EXISTS (
              SELECT 1 FROM delivery
              WHERE delivery.consumer_group_id = moved_delivery.consumer_group_id AND delivery.bucket = moved_delivery.bucket
                AND delivery.visible_at = moved_delivery.visible_at AND delivery.id = moved_delivery.id)
            FROM moved_delivery WHERE (consumer_group_id, id) > (:consumerGroupId, :id) ORDER BY consumer_group_id, id LIMIT :limit
            """;

    /** Deletes an entry of moved_delivery if its delivery is still not at that position. */
    private static final String OLD_MOVE = """
            DELETE FROM moved_delivery
            WHERE consumer_group_id = :consumerGroupId AND id = :id AND NOT EXISTS (
              SELECT 1 FROM delivery
              WHERE delivery.consumer_group_id = moved_delivery.consumer_group_id AND delivery.bucket = moved_delivery.bucket
                AND delivery.visible_at = moved_delivery.visible_at AND delivery.id = moved_delivery.id)
            """;

    private static final String NEXT_WITH_PAYLOADS = "SELECT min(queue_id) FROM payload WHERE queue_id > :queueId";

    /** Deletes the payloads of a queue for which none of its consumer groups has a delivery. Reads each of the two tables once. */
    private static final String SETTLED_PAYLOADS = """
            DELETE FROM payload WHERE queue_id = :queueId AND id = ANY (ARRAY(
              SELECT id FROM payload WHERE queue_id = :queueId
              EXCEPT
              SELECT delivery.id FROM consumer_group JOIN delivery ON delivery.consumer_group_id = consumer_group.consumer_group_id
              WHERE consumer_group.queue_id = :queueId))
            """;

    /** Messages of a queue that were deleted. */
    record Expired(long queueId, List<Long> ids) {}

    /** @param now the time of its account */
    record LockedMessageGroup(MessageGroupKey key, long now) {}

    /** A consumer group that was purged or deleted. */
    record Discarded(int consumerGroupId, long queueId) {}

    /** @param current whether the delivery is still where the entry says */
    record Move(int consumerGroupId, long id, boolean current) {}

    private final JdbcClient jdbc;

    MessageMaintenanceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Expired> deleteExpired(Times times) {
        return expired(jdbc.sql(EXPIRED).params(AccountTimes.parameters(times)).param("limit", ROWS));
    }

    List<LockedMessageGroup> lockGroupsWithExpired(Times times) {
        return jdbc.sql(LOCK_EXPIRED_GROUPS)
                .params(AccountTimes.parameters(times))
                .param("limit", MESSAGE_GROUPS)
                .query((row, n) ->
                        new LockedMessageGroup(new MessageGroupKey(0, row.getInt(1), row.getString(2)), row.getLong(3)))
                .list();
    }

    List<Expired> deleteExpired(LockedMessageGroup group) {
        return expired(jdbc.sql(EXPIRED_FIFO)
                .param("consumerGroupId", group.key().consumerGroupId())
                .param("messageGroup", group.key().name())
                .param("now", group.now()));
    }

    private static List<Expired> expired(StatementSpec statement) {
        return statement
                .query((row, n) -> new Expired(
                        row.getLong(1), List.of((Long[]) row.getArray(2).getArray())))
                .list();
    }

    Optional<Discarded> lockDiscarded(long until) {
        return jdbc.sql(DISCARDED)
                .param("until", until)
                .query((row, n) -> new Discarded(row.getInt(1), row.getLong(2)))
                .optional();
    }

    /** Deletes some of the rows that a consumer group has left, and in the end the record of it. */
    int deleteSomeRows(Discarded discarded) {
        for (String statement : DISCARDED_ROWS) {
            int rows = jdbc.sql(statement)
                    .param("consumerGroupId", discarded.consumerGroupId())
                    .param("limit", ROWS)
                    .update();
            if (rows > 0) {
                return rows;
            }
        }
        int payloads = jdbc.sql(DISCARDED_PAYLOADS)
                .param("queueId", discarded.queueId())
                .param("limit", ROWS)
                .update();
        return payloads > 0
                ? payloads
                : jdbc.sql(FORGET_GROUP)
                        .param("consumerGroupId", discarded.consumerGroupId())
                        .update();
    }

    int deleteDeduplicationIds(long expiredFrom, long until) {
        return deleteBetween(OLD_DEDUPLICATION, expiredFrom, until);
    }

    int deleteReceiveAttempts(long expiredFrom, long until) {
        return deleteBetween(OLD_ATTEMPTS, expiredFrom, until);
    }

    int deleteMessageGroups(long emptiedFrom, long until) {
        return deleteBetween(EMPTY_GROUPS, emptiedFrom, until);
    }

    private int deleteBetween(String statement, long from, long until) {
        return jdbc.sql(statement)
                .param("from", from)
                .param("until", until)
                .param("limit", ROWS)
                .update();
    }

    List<Move> movesAfter(Move last) {
        return jdbc.sql(MOVES)
                .param("consumerGroupId", last.consumerGroupId())
                .param("id", last.id())
                .param("limit", ROWS)
                .query((row, n) -> new Move(row.getInt(1), row.getLong(2), row.getBoolean(3)))
                .list();
    }

    int deleteIfOutdated(Move move) {
        return jdbc.sql(OLD_MOVE)
                .param("consumerGroupId", move.consumerGroupId())
                .param("id", move.id())
                .update();
    }

    /** The ID of the next queue that has payloads; 0 if there is none. */
    long nextQueueWithPayloads(long afterQueueId) {
        return jdbc.sql(NEXT_WITH_PAYLOADS)
                .param("queueId", afterQueueId)
                .query((row, n) -> row.getLong(1))
                .single();
    }

    int deleteSettledPayloads(long queueId) {
        return jdbc.sql(SETTLED_PAYLOADS).param("queueId", queueId).update();
    }
}
