package dev.polyqueue.engine.message.maintenance;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static java.util.stream.Collectors.toMap;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.message.archive.ArchiveSql;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * The statements of {@link MessageMaintenanceService}. {@code DELETE} has neither {@code LIMIT} nor {@code SKIP
 * LOCKED}, so most of them choose their rows in a subquery and delete them by address ({@code ctid}). Methods that
 * return an {@code int} return the number of deleted rows.
 */
@Repository
class MessageMaintenanceRepository {

    static final int ROWS = 1_000;
    private static final int MESSAGE_GROUPS = 100;

    /** Tests discard consumer groups by the hundred, and most of those are empty. */
    private static final int DISCARDED_GROUPS = 100;

    /** Lists the consumer groups of all queues of a kind. */
    private static final String CONSUMER_GROUPS = MessageSql.expand("""
            SELECT queue.id AS queue_id, consumer_group.consumer_group_id, queue.account, queue.retention_ms,
                   queue.provider = 'ALIBABA' AS mns, ${deadLetterAfter} AS dead_letter_after
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id WHERE queue.kind = :kind
            """);

    /**
     * Deletes some expired messages from the buckets of standard queues. No index has the time of sending, so it finds
     * only messages that have been <em>visible</em> for the whole retention period. Claims and counts ignore other
     * expired messages until then.
     *
     * <p>It leaves MNS messages that became dead letters before they expired but have not moved yet, as happens after
     * an outage.
     */
    private static final String EXPIRED = MessageSql.expand("""
            WITH gone AS (
              DELETE FROM delivery WHERE ${inShard(queue_id)} AND ctid = ANY (ARRAY(
                SELECT expired.row_id
                FROM unnest(:consumerGroupId::int4[], :now::int8[], :retention::int8[], :deadLetterAfter::int4[])
                     AS kept(consumer_group_id, now, retention, dead_letter_after)
                CROSS JOIN LATERAL
                  ${allBuckets(${inShard(queue_id)} AND consumer_group_id = kept.consumer_group_id)} AS used
                CROSS JOIN LATERAL (
                  SELECT ctid AS row_id FROM delivery
                  WHERE ${inShard(queue_id)} AND consumer_group_id = kept.consumer_group_id AND bucket = used.bucket
                    AND visible_at <= kept.now - kept.retention AND NOT ${isDeadLetter(kept)}
                  ORDER BY visible_at, id LIMIT :limit FOR UPDATE SKIP LOCKED) AS expired
                LIMIT :limit))
              RETURNING *)
            ${finalSelect} queue_id, array_agg(id) AS ids FROM gone GROUP BY queue_id
            """);

    private static final String ARCHIVE_EXPIRED = ArchiveSql.standardInShard(EXPIRED);

    /**
     * Locks message groups whose first message has expired, and skips those in use. The first branch finds groups that
     * have been ready for the whole retention period. The second finds blocked groups of MNS queues: there, a message
     * can be delayed for days beyond its expiry, and must not block its group that long.
     */
    private static final String LOCK_EXPIRED_GROUPS = MessageSql.expand("""
            ${holdShard}
            SELECT locked.* FROM (
              SELECT DISTINCT expired.consumer_group_id, expired.message_group
              FROM unnest(:consumerGroupId::int4[], :now::int8[], :retention::int8[], :mns::bool[])
                   AS kept(consumer_group_id, now, retention, mns)
              CROSS JOIN LATERAL (
                (SELECT consumer_group_id, message_group FROM fifo_message_group
                 WHERE ${inShard(queue_id)} AND consumer_group_id = kept.consumer_group_id
                   AND ready_at <= kept.now - kept.retention AND ${hasMessages(ready_at)}
                 ORDER BY ready_at LIMIT :limit)
                UNION ALL
                (SELECT consumer_group_id, message_group FROM fifo_message_group AS blocked
                 WHERE ${inShard(queue_id)} AND consumer_group_id = kept.consumer_group_id
                   AND kept.mns AND ready_at > kept.now AND ${hasMessages(ready_at)}
                   AND (SELECT sent_at FROM fifo_delivery
                        WHERE ${inShard(queue_id)} AND consumer_group_id = blocked.consumer_group_id
                          AND message_group = blocked.message_group AND sequence = blocked.first_sequence)
                       <= kept.now - kept.retention
                 ORDER BY ready_at LIMIT :limit)) AS expired
              ORDER BY expired.consumer_group_id, expired.message_group) AS wanted
            CROSS JOIN LATERAL (
              SELECT consumer_group_id, message_group, first_sequence FROM fifo_message_group
              WHERE ${inShard(queue_id)} AND consumer_group_id = wanted.consumer_group_id
                AND message_group = wanted.message_group
              ORDER BY version DESC LIMIT 1 FOR UPDATE SKIP LOCKED) AS locked
            LIMIT :limit
            """);

    /**
     * Deletes those of a locked message group's first messages that have expired. Like {@link #EXPIRED}, it leaves dead
     * letters.
     */
    private static final String EXPIRED_FIFO = MessageSql.expand("""
            WITH gone AS (
              DELETE FROM fifo_delivery
              USING (VALUES (:retention::int8, :deadLetterAfter::int4)) AS kept(retention, dead_letter_after)
              WHERE queue_id = :queueId AND ctid = ANY (ARRAY(
                  SELECT ctid FROM fifo_delivery
                  WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = :messageGroup
                    AND sequence >= :firstSequence
                  ORDER BY sequence LIMIT :limit))
                AND sent_at <= :expiredUntil AND NOT ${isDeadLetter(kept)}
              RETURNING *)
            ${finalSelect} queue_id, array_agg(id) AS ids FROM gone GROUP BY queue_id
            """);

    private static final String ARCHIVE_EXPIRED_FIFO = ArchiveSql.fifo(EXPIRED_FIFO);

    /** Deletes the rows of message groups that became empty between two times. */
    private static final String EMPTY_GROUPS = MessageSql.expand("""
            DELETE FROM fifo_message_group WHERE ${inShard(queue_id)} AND ctid = ANY (ARRAY(
              SELECT empty.row_id FROM unnest(:consumerGroupId::int4[]) AS kept(consumer_group_id)
              CROSS JOIN LATERAL (
                SELECT ctid AS row_id FROM fifo_message_group
                WHERE ${inShard(queue_id)} AND consumer_group_id = kept.consumer_group_id
                  AND ready_at > ${emptySince(:from)} AND ready_at <= ${emptySince(:until)} AND ${isEmpty(ready_at)}
                ORDER BY ready_at LIMIT :limit FOR UPDATE SKIP LOCKED) AS empty
              LIMIT :limit))
            """);

    private static final String QUEUES_WITH_DISCARDED =
            "SELECT DISTINCT queue_id FROM discarded_consumer_group WHERE since <= :until";

    /**
     * Locks consumer groups that were discarded so long ago that no server still writes to them. Their table is not
     * distributed, but the caller works on one shard at a time.
     */
    private static final String DISCARDED = MessageSql.expand("""
            SELECT consumer_group_id, queue_id FROM discarded_consumer_group
            WHERE ${inShard(queue_id)} AND since <= :until
            ORDER BY since LIMIT :limit FOR UPDATE SKIP LOCKED
            """);

    /** Waits for the background job, whose deletions would otherwise look like the end of the rows. */
    private static final String DISCARDED_OF_QUEUE = """
            SELECT consumer_group_id FROM discarded_consumer_group WHERE queue_id = :queueId
            ORDER BY consumer_group_id FOR UPDATE
            """;

    /** One statement for each table, which deletes some rows of discarded consumer groups. */
    private static final List<String> DISCARDED_ROWS = Stream.of(
                    "delivery",
                    "fifo_delivery",
                    "fifo_message_group",
                    "fifo_deduplication",
                    "moved_delivery",
                    "dead_letter_address",
                    "replay_record",
                    "receive_attempt")
            .map("""
                    DELETE FROM %1$s WHERE ${inShard(queue_id)} AND ctid = ANY (ARRAY(
                      SELECT found.row_id
                      FROM unnest(:discardedQueueId::int8[], :consumerGroupId::int4[])
                           AS discarded(queue_id, consumer_group_id)
                      CROSS JOIN LATERAL (
                        SELECT ctid AS row_id FROM %1$s
                        WHERE ${inShard(queue_id)} AND queue_id = discarded.queue_id
                          AND consumer_group_id = discarded.consumer_group_id
                        LIMIT :limit) AS found
                      LIMIT :limit))
                    """::formatted)
            .map(MessageSql::expand)
            .toList();

    /** Deletes some payloads of those queues that were themselves deleted. */
    private static final String DISCARDED_PAYLOADS = MessageSql.expand("""
            DELETE FROM payload WHERE ${inShard(queue_id)} AND ctid = ANY (ARRAY(
              SELECT found.row_id FROM unnest(:discardedQueueId::int8[]) AS discarded(queue_id)
              CROSS JOIN LATERAL (
                SELECT ctid AS row_id FROM payload
                WHERE ${inShard(queue_id)} AND queue_id = discarded.queue_id AND NOT EXISTS (
                  SELECT 1 FROM active_consumer_group WHERE ${inShard(queue_id)} AND queue_id = discarded.queue_id)
                LIMIT :limit) AS found
              LIMIT :limit))
            """);

    private static final String FORGET_GROUPS =
            "DELETE FROM discarded_consumer_group WHERE consumer_group_id = ANY (:consumerGroupId::int4[])";

    private static final String OLD_DEDUPLICATION = deletingOld("fifo_deduplication", "expires_at");
    private static final String OLD_ATTEMPTS = deletingOld("receive_attempt", "expires_at");
    private static final String OLD_DEAD_LETTER_ADDRESSES = deletingOld("dead_letter_address", "expires_at");
    private static final String OLD_REPLAYS = deletingOld("replay_record", "recorded_at");

    /** Reads the next entries of {@code moved_delivery}, and whether each delivery is still at that position. */
    private static final String MOVES = MessageSql.expand("""
            SELECT queue_id, consumer_group_id, id, EXISTS (
              SELECT 1 FROM delivery
              WHERE ${inShard(queue_id)} AND delivery.consumer_group_id = moved_delivery.consumer_group_id
                AND delivery.bucket = moved_delivery.bucket AND delivery.visible_at = moved_delivery.visible_at
                AND delivery.id = moved_delivery.id) AS current
            FROM moved_delivery
            WHERE ${inShard(queue_id)} AND (consumer_group_id, id) > (:consumerGroupId, :id)
            ORDER BY consumer_group_id, id LIMIT :limit
            """);

    /**
     * Deletes an entry of {@code moved_delivery}, after checking again that its delivery is not at that position. It
     * spares an entry that a concurrent move has changed, because it cannot see the delivery at the new position.
     */
    private static final String OLD_MOVE = """
            DELETE FROM moved_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND id = :id AND NOT EXISTS (
              SELECT 1 FROM delivery
              WHERE delivery.queue_id = :queueId AND delivery.consumer_group_id = moved_delivery.consumer_group_id
                AND delivery.bucket = moved_delivery.bucket AND delivery.visible_at = moved_delivery.visible_at
                AND delivery.id = moved_delivery.id)
              AND (bucket, visible_at) = (
                SELECT bucket, visible_at FROM moved_delivery AS seen
                WHERE seen.queue_id = :queueId AND seen.consumer_group_id = :consumerGroupId AND seen.id = :id)
            """;

    private static final String NEXT_WITH_PAYLOADS = MessageSql.expand("""
            SELECT queue_id FROM payload WHERE ${inShard(queue_id)} AND queue_id > :after
            ORDER BY queue_id LIMIT 1
            """);

    /**
     * Checks the next page of a queue's payloads, and deletes those that no delivery refers to. {@code body IS NULL}
     * selects the index {@code delivery_shared}.
     */
    private static final String SETTLED_PAYLOADS = """
            WITH page AS MATERIALIZED (
              SELECT id, (SELECT true FROM delivery
                          WHERE queue_id = :queueId AND delivery.id = payload.id AND body IS NULL LIMIT 1) AS needed
              FROM payload WHERE queue_id = :queueId AND id > :after ORDER BY id LIMIT :limit),
            gone AS (
              DELETE FROM payload WHERE queue_id = :queueId AND id = ANY (ARRAY(SELECT id FROM page WHERE needed IS NULL)))
            SELECT count(*) AS checked, max(id) AS last, (SELECT max(id) FROM payload WHERE queue_id = :queueId) AS newest
            FROM page
            """;

    /**
     * A page of payloads that was checked.
     *
     * @param last where the next page begins
     * @param newest the ID of the queue's newest payload
     */
    record CheckedPayloads(int count, long last, long newest) {}

    /** Messages of a queue that were deleted. */
    record Expired(long queueId, List<Long> ids) {

        private static Expired read(ResultSet row, int number) throws SQLException {
            return new Expired(row.getLong("queue_id"), List.of((Long[])
                    row.getArray("ids").getArray()));
        }
    }

    record LockedMessageGroup(MaintainedConsumerGroup consumerGroup, MessageGroupKey key, long firstSequence) {}

    /** A consumer group that was purged or deleted. */
    record Discarded(int consumerGroupId, long queueId) {}

    /** @param current whether the delivery is still where the entry says */
    record Move(long queueId, int consumerGroupId, long id, boolean current) {}

    private final JdbcClient jdbc;

    MessageMaintenanceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The consumer groups of all FIFO queues, or of all standard queues. */
    List<MaintainedConsumerGroup> consumerGroups(boolean fifo) {
        return jdbc.sql(CONSUMER_GROUPS)
                .param("kind", fifo ? "FIFO" : "STANDARD")
                .query((row, _) -> new MaintainedConsumerGroup(
                        row.getLong("queue_id"),
                        row.getInt("consumer_group_id"),
                        row.getString("account"),
                        row.getLong("retention_ms"),
                        row.getBoolean("mns"),
                        row.getInt("dead_letter_after")))
                .list();
    }

    /** Only for standard queues. */
    List<Expired> deleteExpired(Shard<MaintainedConsumerGroup> shard, Times times, Archiving archiving) {
        return archiving.delete(
                EXPIRED,
                ARCHIVE_EXPIRED,
                sql -> withRetention(sql, shard, times)
                        .param("deadLetterAfter", ints(shard.rows(), MaintainedConsumerGroup::deadLetterAfter))
                        .param("limit", archiving.maxMessages(ROWS)),
                Expired::read);
    }

    /** Only for FIFO queues. */
    List<LockedMessageGroup> lockGroupsWithExpired(Shard<MaintainedConsumerGroup> shard, Times times) {
        Map<Integer, MaintainedConsumerGroup> byId =
                shard.rows().stream().collect(toMap(MaintainedConsumerGroup::id, each -> each));
        return withRetention(LOCK_EXPIRED_GROUPS, shard, times)
                .param("mns", booleans(shard.rows(), MaintainedConsumerGroup::mns))
                .param("limit", MESSAGE_GROUPS)
                .query((row, _) -> {
                    MaintainedConsumerGroup owner = Objects.requireNonNull(byId.get(row.getInt("consumer_group_id")));
                    return new LockedMessageGroup(
                            owner,
                            new MessageGroupKey(owner.queueId(), owner.id(), row.getString("message_group")),
                            row.getLong("first_sequence"));
                })
                .list();
    }

    private StatementSpec withRetention(String statement, Shard<MaintainedConsumerGroup> shard, Times times) {
        return shard.sql(jdbc, statement)
                .param("consumerGroupId", ints(shard.rows(), MaintainedConsumerGroup::id))
                .param("now", longs(shard.rows(), each -> times.of(each.account())))
                .param("retention", longs(shard.rows(), MaintainedConsumerGroup::retention));
    }

    /**
     * @param now the time of its account
     * @param limit how many of the group's first messages to check
     */
    List<Expired> deleteExpired(LockedMessageGroup group, long now, int limit, Archiving archiving) {
        MaintainedConsumerGroup owner = group.consumerGroup();
        return archiving.delete(
                EXPIRED_FIFO,
                ARCHIVE_EXPIRED_FIFO,
                sql -> jdbc.sql(sql)
                        .param("queueId", owner.queueId())
                        .param("consumerGroupId", owner.id())
                        .param("messageGroup", group.key().name())
                        .param("expiredUntil", now - owner.retention())
                        .param("retention", owner.retention())
                        .param("deadLetterAfter", owner.deadLetterAfter())
                        .param("firstSequence", group.firstSequence())
                        .param("limit", limit),
                Expired::read);
    }

    /** The IDs of the queues, deleted or not, with consumer groups that were discarded until the given time. */
    List<Long> queuesWithDiscarded(long until) {
        return jdbc.sql(QUEUES_WITH_DISCARDED)
                .param("until", until)
                .query((row, _) -> row.getLong("queue_id"))
                .list();
    }

    Shard<Discarded> lockDiscarded(Shard<Long> shard, long until) {
        List<Discarded> locked = shard.sql(jdbc, DISCARDED)
                .param("until", until)
                .param("limit", DISCARDED_GROUPS)
                .query((row, _) -> new Discarded(row.getInt("consumer_group_id"), row.getLong("queue_id")))
                .list();
        return new Shard<>(locked, shard.queueIds());
    }

    /** Locks all discarded consumer groups of a queue, however recent. */
    Shard<Discarded> lockDiscardedOf(long queueId) {
        return Shard.of(
                queueId,
                jdbc.sql(DISCARDED_OF_QUEUE)
                        .param("queueId", queueId)
                        .query((row, _) -> new Discarded(row.getInt("consumer_group_id"), queueId))
                        .list());
    }

    /** Deletes some rows of discarded consumer groups, from the first table that has any. */
    int deleteSomeRows(Shard<Discarded> shard) {
        for (String statement : DISCARDED_ROWS) {
            int rows = withDiscarded(statement, shard).update();
            if (rows > 0) {
                return rows;
            }
        }
        return withDiscarded(DISCARDED_PAYLOADS, shard).update();
    }

    int forget(Shard<Discarded> shard) {
        return withDiscarded(FORGET_GROUPS, shard).update();
    }

    private StatementSpec withDiscarded(String statement, Shard<Discarded> shard) {
        return shard.sql(jdbc, statement)
                .param("discardedQueueId", longs(shard.rows(), Discarded::queueId))
                .param("consumerGroupId", ints(shard.rows(), Discarded::consumerGroupId))
                .param("limit", ROWS);
    }

    int deleteDeduplicationIds(Shard<MaintainedConsumerGroup> shard, long expiredFrom, long until) {
        return deleteBetween(shard.sql(jdbc, OLD_DEDUPLICATION), expiredFrom, until);
    }

    int deleteReceiveAttempts(Shard<MaintainedConsumerGroup> shard, long expiredFrom, long until) {
        return deleteBetween(shard.sql(jdbc, OLD_ATTEMPTS), expiredFrom, until);
    }

    int deleteDeadLetterAddresses(Shard<MaintainedConsumerGroup> shard, long expiredUntil) {
        return deleteBetween(shard.sql(jdbc, OLD_DEAD_LETTER_ADDRESSES), 0, expiredUntil);
    }

    int deleteReplayRecords(Shard<MaintainedConsumerGroup> shard, long recordedUntil) {
        return deleteBetween(shard.sql(jdbc, OLD_REPLAYS), 0, recordedUntil);
    }

    int deleteMessageGroups(Shard<MaintainedConsumerGroup> shard, long emptiedFrom, long until) {
        return deleteBetween(
                shard.sql(jdbc, EMPTY_GROUPS).param("consumerGroupId", ints(shard.rows(), MaintainedConsumerGroup::id)),
                emptiedFrom,
                until);
    }

    private static int deleteBetween(StatementSpec statement, long from, long until) {
        return statement
                .param("from", from)
                .param("until", until)
                .param("limit", ROWS)
                .update();
    }

    List<Move> movesAfter(Shard<MaintainedConsumerGroup> shard, Move last) {
        return shard.sql(jdbc, MOVES)
                .param("consumerGroupId", last.consumerGroupId())
                .param("id", last.id())
                .param("limit", ROWS)
                .query((row, _) -> new Move(
                        row.getLong("queue_id"),
                        row.getInt("consumer_group_id"),
                        row.getLong("id"),
                        row.getBoolean("current")))
                .list();
    }

    int deleteIfOutdated(Move move) {
        return jdbc.sql(OLD_MOVE)
                .param("queueId", move.queueId())
                .param("consumerGroupId", move.consumerGroupId())
                .param("id", move.id())
                .update();
    }

    /** The ID of the next queue that has payloads, if there is one. */
    List<Long> nextQueueWithPayloads(Shard<MaintainedConsumerGroup> shard, long afterQueueId) {
        return shard.sql(jdbc, NEXT_WITH_PAYLOADS)
                .param("after", afterQueueId)
                .query((row, _) -> row.getLong("queue_id"))
                .list();
    }

    CheckedPayloads deleteSettledPayloads(long queueId, long afterId) {
        return jdbc.sql(SETTLED_PAYLOADS)
                .param("queueId", queueId)
                .param("after", afterId)
                .param("limit", ROWS)
                .query((row, _) ->
                        new CheckedPayloads(row.getInt("checked"), row.getLong("last"), row.getLong("newest")))
                .single();
    }

    private static String deletingOld(String table, String time) {
        return MessageSql.expand("""
                DELETE FROM ${table} WHERE ${inShard(queue_id)} AND ctid = ANY (ARRAY(
                  SELECT ctid FROM ${table}
                  WHERE ${inShard(queue_id)} AND ${time} > :from AND ${time} <= :until
                  ORDER BY ${time} LIMIT :limit FOR UPDATE SKIP LOCKED))
                """, Map.of("table", table, "time", time));
    }
}
