package dev.polyqueue.engine.message.fifo;

import static dev.polyqueue.engine.database.SqlArrays.ints;
import static dev.polyqueue.engine.database.SqlArrays.longs;
import static dev.polyqueue.engine.database.SqlArrays.texts;

import dev.polyqueue.engine.database.Distribution;
import dev.polyqueue.engine.database.Part;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.LockResult;
import dev.polyqueue.engine.message.Watermarks.Scan;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Locks message groups and keeps track of their first messages. Every transaction that changes a message group locks it first, and reads
 * its messages with a later statement, whose snapshot includes the commits of earlier lock holders.
 *
 * <p>The table has one row for each message group. Every change raises its version, which is the last part of the key, so that the newest
 * version is the first that an index scan from the end finds, however many old versions PostgreSQL must keep for a long transaction. For
 * the same reason the row stores the first message of the group, and is kept for a while after the last message is deleted.
 */
@Repository
public class MessageGroupRepository {

    private static final String LOCK_CONSUMER_GROUPS = """
            SELECT count(*) FROM unnest(:queueIds::int8[], :consumerGroupId::int4[]) AS wanted(queue_id, consumer_group_id)
            CROSS JOIN LATERAL (
              SELECT 1 FROM active_consumer_group
              WHERE (:anyQueue OR queue_id = :queueId) AND queue_id = wanted.queue_id AND consumer_group_id = wanted.consumer_group_id
              FOR NO KEY UPDATE) AS active
            """;

    private static final String LOCK = """
            SELECT count(*) FROM unnest(:consumerGroupId::int4[], :messageGroup::text[]) AS wanted(consumer_group_id, message_group)
            CROSS JOIN LATERAL (
              SELECT 1 FROM fifo_message_group
              WHERE (:anyQueue OR queue_id = :queueId) AND consumer_group_id = wanted.consumer_group_id AND message_group = wanted.message_group
              ORDER BY version DESC LIMIT 1 FOR UPDATE) AS latest
            """;

    private static final String TRY_LOCK_CONSUMER_GROUP = """
            SELECT EXISTS (SELECT 1 FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                           FOR NO KEY UPDATE SKIP LOCKED),
                   EXISTS (SELECT 1 FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
            """;

    private static final String TRY_LOCK = """
            SELECT bool_and(
                     EXISTS (SELECT 1 FROM fifo_message_group
                             WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = wanted.name
                             FOR UPDATE SKIP LOCKED)
                     OR NOT EXISTS (SELECT 1 FROM fifo_message_group
                                    WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = wanted.name)),
                   true
            FROM unnest(:messageGroup::text[]) AS wanted(name)
            """;

    private static final String LOCK_READY = """
            SELECT message_group, ready_at, first_sequence FROM fifo_message_group
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND (ready_at, first_sequence) >= (:startReadyAt, :startSequence) AND ready_at <= :now AND ready_at < 9000000000000000000
              AND EXISTS (SELECT 1 FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
            ORDER BY ready_at, first_sequence LIMIT :limit FOR UPDATE SKIP LOCKED
            """;

    // A ready_at of 9000000000000000000 and more says that the message group is empty, and since when.
    private static final String UPDATE_HEADS = """
            WITH head AS MATERIALIZED (
              SELECT latest.consumer_group_id, latest.message_group, latest.version,
                     coalesce(message.sequence, latest.first_sequence) AS sequence,
                     CASE WHEN message.sequence IS NULL AND latest.ready_at < 9000000000000000000
                            THEN 9000000000000000000 + changed.now
                          WHEN message.visible_at > changed.now THEN message.visible_at
                          WHEN message.sequence IS NOT NULL
                            AND (:received OR latest.ready_at > changed.now OR message.sequence > latest.first_sequence) THEN changed.now
                          ELSE latest.ready_at END AS next_ready_at,
                     greatest(latest.last_sequence, (
                       SELECT max(sequence) FROM fifo_delivery
                       WHERE :received AND (:anyQueue OR queue_id = :queueId) AND consumer_group_id = latest.consumer_group_id
                         AND message_group = latest.message_group AND sequence >= latest.first_sequence)) AS last_sequence
              FROM unnest(:consumerGroupId::int4[], :messageGroup::text[], :now::int8[])
                   AS changed(consumer_group_id, message_group, now)
              CROSS JOIN LATERAL (
                SELECT * FROM fifo_message_group
                WHERE (:anyQueue OR queue_id = :queueId) AND consumer_group_id = changed.consumer_group_id
                  AND message_group = changed.message_group
                ORDER BY version DESC LIMIT 1) AS latest
              LEFT JOIN LATERAL (
                SELECT sequence, visible_at FROM fifo_delivery
                WHERE (:anyQueue OR queue_id = :queueId) AND consumer_group_id = latest.consumer_group_id
                  AND message_group = latest.message_group AND sequence >= latest.first_sequence
                ORDER BY sequence LIMIT 1) AS message ON true)
            UPDATE fifo_message_group
            SET version = head.version + 1, ready_at = head.next_ready_at, first_sequence = head.sequence,
                last_sequence = head.last_sequence
            FROM head
            WHERE (:anyQueue OR fifo_message_group.queue_id = :queueId) AND fifo_message_group.consumer_group_id = head.consumer_group_id
              AND fifo_message_group.message_group = head.message_group AND fifo_message_group.version = head.version
              AND (head.next_ready_at, head.sequence, head.last_sequence)
                  <> (fifo_message_group.ready_at, fifo_message_group.first_sequence, fifo_message_group.last_sequence)
            """;

    /**
     * A message group whose first message is visible.
     *
     * @param readyAt epoch milliseconds since which that message is visible
     * @param firstSequence the sequence number of that message
     */
    record Ready(String name, long readyAt, long firstSequence) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;

    MessageGroupRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /**
     * Locks message groups, whether they exist or not. For that it first locks their consumer groups, which also keeps these from being
     * purged. A batch does this once for its sends and deletions, and its claims wait for no lock. Other orders, as in a redrive, can
     * deadlock, which the lock timeout ends.
     */
    public void lock(Collection<MessageGroupKey> messageGroups) {
        List<MessageGroupKey> sorted =
                messageGroups.stream().distinct().sorted(MessageGroupKey.ORDER).toList();
        List<Part<MessageGroupKey>> parts = distribution.split(sorted, MessageGroupKey::queueId);
        for (Part<MessageGroupKey> part : parts) {
            part.sql(jdbc, LOCK_CONSUMER_GROUPS)
                    .param("queueIds", longs(part.rows(), MessageGroupKey::queueId))
                    .param("consumerGroupId", ints(part.rows(), MessageGroupKey::consumerGroupId))
                    .query(row -> {});
        }
        parts.forEach(part -> withGroups(LOCK, part).query(row -> {}));
    }

    /** Like {@link #lock} for message groups of a dead-letter queue, but does not wait. */
    public LockResult tryLock(DeadLetterTarget target, Collection<String> names) {
        LockResult queue = jdbc.sql(TRY_LOCK_CONSUMER_GROUP)
                .param("queueId", target.queue().id())
                .param("consumerGroupId", target.consumerGroupId())
                .query(LockResult::read)
                .single();
        return queue != LockResult.LOCKED
                ? queue
                : jdbc.sql(TRY_LOCK)
                        .param("queueId", target.queue().id())
                        .param("consumerGroupId", target.consumerGroupId())
                        .param("messageGroup", texts(names, name -> name))
                        .query(LockResult::read)
                        .single();
    }

    /** Locks message groups whose first message is visible and that nobody else has locked, the longest waiting first. */
    List<Ready> lockReady(ClaimRequest request, Scan scan, long now, int limit) {
        return jdbc.sql(LOCK_READY)
                .param("queueId", request.queue().id())
                .param("consumerGroupId", request.consumerGroup().id())
                .param("startReadyAt", scan.startVisibleAt())
                .param("startSequence", scan.startId())
                .param("now", now)
                .param("limit", limit)
                .query((row, n) -> new Ready(row.getString(1), row.getLong(2), row.getLong(3)))
                .list();
    }

    /** After a change of their messages, makes each locked message group ready when its first message is visible. */
    public void updateHeads(Collection<MessageGroupKey> groups, long now) {
        updateHeads(groups, group -> now, false);
    }

    /**
     * @param now the time of each message group's account
     * @param received whether messages of the groups were received, which puts the groups behind others that are ready
     */
    void updateHeads(Collection<MessageGroupKey> groups, ToLongFunction<MessageGroupKey> now, boolean received) {
        List<MessageGroupKey> distinct = groups.stream().distinct().toList();
        for (Part<MessageGroupKey> part : distribution.split(distinct, MessageGroupKey::queueId)) {
            withGroups(UPDATE_HEADS, part)
                    .param("now", longs(part.rows(), now))
                    .param("received", received)
                    .update();
        }
    }

    private StatementSpec withGroups(String sql, Part<MessageGroupKey> part) {
        return part.sql(jdbc, sql)
                .param("consumerGroupId", ints(part.rows(), MessageGroupKey::consumerGroupId))
                .param("messageGroup", texts(part.rows(), MessageGroupKey::name));
    }
}
