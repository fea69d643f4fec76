package dev.polyqueue.engine.testtools;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.archive.ArchiveRepository;
import dev.polyqueue.engine.message.archive.ArchiveSql;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.transaction.CommitOrder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Counts and removes an account's messages by age. The statements read all of the account's messages, so unlike those
 * of {@link dev.polyqueue.engine.message.maintenance.MessageMaintenanceService} they find every expired one. Like
 * those, they leave MNS dead letters that have not been able to move yet.
 */
@Repository
class DueMessageRepository {

    private static final int MAX_PER_STEP = 1_000;

    /** <code>${kept}</code>: a table of {@link AccountConsumerGroup}s. */
    private static final Map<String, String> KEPT = Map.of("kept", """
            unnest(:consumerGroupId::int4[], :fifo::bool[], :retention::int8[], :deadLetterAfter::int4[],
                   :targetRetention::int8[])
            AS kept(consumer_group_id, fifo, retention, dead_letter_after, target_retention)""");

    /**
     * Counts the messages that become visible by {@code :until} without expiring, and those that have expired by then.
     * Each consumer group is looked up in only one table, depending on whether its queue is FIFO. An MNS message that
     * becomes a dead letter by then has the retention period of its target.
     */
    private static final String COUNT = MessageSql.expand("""
            SELECT count(*) FILTER (WHERE visible_at > :now AND visible_at <= :until AND expires_at > :until) AS visible,
                   count(*) FILTER (WHERE expires_at <= :until) AS expired
            FROM (
              SELECT visible_at,
                     sent_at + CASE WHEN ${isDeadLetter(kept)} AND visible_at <= :until THEN kept.target_retention
                                    ELSE kept.retention END AS expires_at
              FROM ${kept}
              CROSS JOIN LATERAL (
                SELECT visible_at, sent_at, receive_count, previous_receives FROM delivery
                WHERE ${inShard(queue_id)} AND NOT kept.fifo AND consumer_group_id = kept.consumer_group_id
                UNION ALL
                SELECT visible_at, sent_at, receive_count, previous_receives FROM fifo_delivery
                WHERE ${inShard(queue_id)} AND kept.fifo AND consumer_group_id = kept.consumer_group_id) AS stored
              ) AS message
            """, KEPT);

    /**
     * Deletes some expired messages of standard queues, and returns their IDs by queue. Skips messages that another
     * transaction has locked. The inner query finds and locks the rows, and the DELETE addresses them by {@code ctid},
     * their physical position.
     */
    private static final String REMOVE_EXPIRED = MessageSql.expand("""
            WITH gone AS (
              DELETE FROM delivery WHERE ${inShard(queue_id)} AND ctid = ANY (ARRAY(
                SELECT expired.row_id
                FROM ${kept}
                CROSS JOIN LATERAL (
                  SELECT ctid AS row_id FROM delivery
                  WHERE ${inShard(queue_id)} AND NOT kept.fifo AND consumer_group_id = kept.consumer_group_id
                    AND sent_at <= :now - kept.retention AND NOT ${isDeadLetter(kept)}
                  LIMIT :limit FOR UPDATE SKIP LOCKED) AS expired
                LIMIT :limit))
              RETURNING *)
            ${finalSelect} queue_id, array_agg(id) AS ids FROM gone GROUP BY queue_id
            """, KEPT);

    private static final String ARCHIVE_EXPIRED = ArchiveSql.standardInShard(REMOVE_EXPIRED);

    /**
     * Locks some FIFO message groups that contain an expired message. Locks them in name order, like all other
     * transactions, to avoid deadlocks.
     */
    private static final String LOCK_EXPIRED_GROUPS = MessageSql.expand("""
            SELECT locked.*, kept.retention, kept.dead_letter_after
            FROM ${kept}
            CROSS JOIN LATERAL (
              SELECT queue_id, consumer_group_id, message_group FROM fifo_message_group AS candidate
              WHERE ${inShard(queue_id)}
                AND kept.fifo AND consumer_group_id = kept.consumer_group_id AND (
                  SELECT true FROM fifo_delivery
                  WHERE ${inShard(queue_id)} AND consumer_group_id = candidate.consumer_group_id
                    AND message_group = candidate.message_group
                    AND sent_at <= :now - kept.retention AND NOT ${isDeadLetter(kept)} LIMIT 1)
              ORDER BY message_group LIMIT :limit FOR UPDATE) AS locked
            LIMIT :limit
            """, KEPT);

    /**
     * Deletes some expired messages of the message groups that {@link #LOCK_EXPIRED_GROUPS} has locked, and returns
     * their IDs by queue.
     */
    private static final String REMOVE_EXPIRED_FIFO = MessageSql.expand("""
            WITH gone AS (
              DELETE FROM fifo_delivery WHERE ${inShard(queue_id)} AND ctid = ANY (ARRAY(
                SELECT expired.row_id
                FROM unnest(:consumerGroupId::int4[], :messageGroup::text[], :retention::int8[], :deadLetterAfter::int4[])
                     AS locked(consumer_group_id, message_group, retention, dead_letter_after)
                CROSS JOIN LATERAL (
                  SELECT ctid AS row_id FROM fifo_delivery
                  WHERE ${inShard(queue_id)} AND consumer_group_id = locked.consumer_group_id
                    AND message_group = locked.message_group
                    AND sent_at <= :now - locked.retention AND NOT ${isDeadLetter(locked)}
                  ORDER BY sequence LIMIT :limit FOR UPDATE) AS expired
                LIMIT :limit))
              RETURNING *)
            ${finalSelect} queue_id, array_agg(id) AS ids FROM gone GROUP BY queue_id
            """);

    private static final String ARCHIVE_EXPIRED_FIFO = ArchiveSql.fifo(REMOVE_EXPIRED_FIFO);

    private final JdbcClient jdbc;
    private final ShardRunner shardRunner;
    private final AccountConsumerGroupRepository consumerGroups;
    private final MessageGroupRepository messageGroups;
    private final ArchiveRepository archives;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    DueMessageRepository(
            JdbcClient jdbc,
            ShardRunner shardRunner,
            AccountConsumerGroupRepository consumerGroups,
            MessageGroupRepository messageGroups,
            ArchiveRepository archives,
            CommitOrder commitOrder,
            MessageObserver observer) {
        this.jdbc = jdbc;
        this.shardRunner = shardRunner;
        this.consumerGroups = consumerGroups;
        this.messageGroups = messageGroups;
        this.archives = archives;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    /** The IDs of the messages that were removed from a queue. */
    record Expired(long queueId, List<Long> ids) {

        private static Expired of(ResultSet row) throws SQLException {
            return new Expired(row.getLong("queue_id"), List.of((Long[])
                    row.getArray("ids").getArray()));
        }
    }

    /** A locked message group, with the settings of its {@link AccountConsumerGroup}. */
    private record Locked(MessageGroupKey key, long retention, int deadLetterAfter) {}

    Due count(String account, long now, long until) {
        return shardsOf(account).stream()
                .map(shard -> sql(COUNT, shard, now)
                        .param("until", until)
                        .query((row, _) -> new Due(row.getLong("visible"), row.getLong("expired")))
                        .single())
                .reduce(
                        new Due(0, 0),
                        (sum, due) -> new Due(sum.visible() + due.visible(), sum.expired() + due.expired()));
    }

    /** Removes a limited number of expired messages, or else of archived ones, and returns how many. */
    int removeExpired(String account, long now) {
        List<Expired> removed = new ArrayList<>();
        Archiving archiving = archives.ofExpired(_ -> now).of(account);
        for (Shard<AccountConsumerGroup> shard : shardsOf(account)) {
            removed.addAll(archiving
                    .in(shard)
                    .delete(
                            REMOVE_EXPIRED,
                            ARCHIVE_EXPIRED,
                            text -> sql(text, shard, now).param("limit", archiving.maxMessages(MAX_PER_STEP)),
                            (row, _) -> Expired.of(row)));
            List<Locked> locked = sql(LOCK_EXPIRED_GROUPS, shard, now)
                    .param("limit", MAX_PER_STEP)
                    .query((row, _) -> new Locked(
                            new MessageGroupKey(
                                    row.getLong("queue_id"),
                                    row.getInt("consumer_group_id"),
                                    row.getString("message_group")),
                            row.getLong("retention"),
                            row.getInt("dead_letter_after")))
                    .list();
            if (!locked.isEmpty()) {
                List<MessageGroupKey> groups = locked.stream().map(Locked::key).toList();
                removed.addAll(archiving
                        .in(shard)
                        .delete(
                                REMOVE_EXPIRED_FIFO,
                                ARCHIVE_EXPIRED_FIFO,
                                text -> shard.sql(jdbc, text)
                                        .param("consumerGroupId", ints(groups, MessageGroupKey::consumerGroupId))
                                        .param("messageGroup", texts(groups, MessageGroupKey::name))
                                        .param("retention", longs(locked, Locked::retention))
                                        .param("deadLetterAfter", ints(locked, Locked::deadLetterAfter))
                                        .param("now", now)
                                        .param("limit", archiving.maxMessages(MAX_PER_STEP)),
                                (row, _) -> Expired.of(row)));
                messageGroups.updateHeads(groups, now);
            }
        }
        commitOrder.afterCommit(() -> removed.forEach(queue -> observer.expired(queue.queueId(), queue.ids())));
        return removed.isEmpty()
                ? archives.deleteExpired(account, now)
                : removed.stream().mapToInt(queue -> queue.ids().size()).sum();
    }

    private List<Shard<AccountConsumerGroup>> shardsOf(String account) {
        return shardRunner.split(consumerGroups.findByAccount(account), AccountConsumerGroup::queueId);
    }

    private StatementSpec sql(String statement, Shard<AccountConsumerGroup> shard, long now) {
        return shard.sql(jdbc, statement)
                .param("consumerGroupId", ints(shard.rows(), AccountConsumerGroup::id))
                .param("fifo", booleans(shard.rows(), AccountConsumerGroup::fifo))
                .param("retention", longs(shard.rows(), AccountConsumerGroup::retention))
                .param("deadLetterAfter", ints(shard.rows(), AccountConsumerGroup::deadLetterAfter))
                .param("targetRetention", longs(shard.rows(), AccountConsumerGroup::targetRetention))
                .param("now", now);
    }
}
