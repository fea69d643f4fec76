package dev.polyqueue.engine.account;

import static dev.polyqueue.engine.database.SqlArrays.ints;
import static dev.polyqueue.engine.database.SqlArrays.texts;

import dev.polyqueue.engine.database.CommitOrder;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Finds and removes the messages of an account by their age. Unlike those of {@link dev.polyqueue.engine.message.maintenance.MessageMaintenanceService},
 * these statements miss none, so they read all messages of the account.
 */
@Repository
class DueMessageRepository {

    private static final String COUNT = """
            SELECT count(*) FILTER (WHERE message.visible_at > :now AND message.visible_at <= :until
                                      AND message.sent_at > :until - queue.retention_ms),
                   count(*) FILTER (WHERE message.sent_at <= :until - queue.retention_ms)
            FROM queue
            JOIN consumer_group ON consumer_group.queue_id = queue.id
            CROSS JOIN LATERAL (
              SELECT visible_at, sent_at FROM delivery
              WHERE queue.kind = 'STANDARD' AND consumer_group_id = consumer_group.consumer_group_id
              UNION ALL
              SELECT visible_at, sent_at FROM fifo_delivery
              WHERE queue.kind = 'FIFO' AND consumer_group_id = consumer_group.consumer_group_id) AS message
            WHERE queue.account = :account
            """;

    private static final String REMOVE_EXPIRED = """
            WITH gone AS (
              DELETE FROM delivery WHERE ctid = ANY (ARRAY(
                SELECT delivery.ctid FROM queue
                JOIN consumer_group ON consumer_group.queue_id = queue.id
                JOIN delivery ON delivery.consumer_group_id = consumer_group.consumer_group_id
                WHERE queue.account = :account AND queue.kind = 'STANDARD'
                  AND delivery.sent_at <= :now - queue.retention_ms
                FOR UPDATE OF delivery SKIP LOCKED))
              RETURNING consumer_group_id, id)
            SELECT consumer_group.queue_id, array_agg(gone.id)
            FROM gone JOIN consumer_group ON consumer_group.consumer_group_id = gone.consumer_group_id
            GROUP BY consumer_group.queue_id
            """;

    /** Locks message groups in the same order as everywhere else to avoid deadlocks. */
    private static final String LOCK_EXPIRED_GROUPS = """
            SELECT fifo_message_group.consumer_group_id, fifo_message_group.message_group FROM queue
            JOIN consumer_group ON consumer_group.queue_id = queue.id
            JOIN fifo_message_group ON fifo_message_group.consumer_group_id = consumer_group.consumer_group_id
            WHERE queue.account = :account AND queue.kind = 'FIFO' AND EXISTS (
              SELECT 1 FROM fifo_delivery
              WHERE fifo_delivery.consumer_group_id = fifo_message_group.consumer_group_id
                AND fifo_delivery.message_group = fifo_message_group.message_group
                AND fifo_delivery.sent_at <= :now - queue.retention_ms)
            ORDER BY fifo_message_group.consumer_group_id, fifo_message_group.message_group FOR UPDATE OF fifo_message_group
            """;

    private static final String REMOVE_EXPIRED_FIFO = """
            WITH gone AS (
              DELETE FROM fifo_delivery
              USING unnest(:consumerGroupId::int4[], :messageGroup::text[]) AS locked(consumer_group_id, message_group),
                    consumer_group, queue
              WHERE fifo_delivery.consumer_group_id = locked.consumer_group_id AND fifo_delivery.message_group = locked.message_group
                AND consumer_group.consumer_group_id = locked.consumer_group_id AND queue.id = consumer_group.queue_id
                AND fifo_delivery.sent_at <= :now - queue.retention_ms
              RETURNING queue.id AS queue_id, fifo_delivery.id)
            SELECT queue_id, array_agg(id) FROM gone GROUP BY queue_id
            """;

    private final JdbcClient jdbc;
    private final MessageGroupRepository messageGroups;
    private final CommitOrder commitOrder;
    private final MessageObserver observer;

    DueMessageRepository(
            JdbcClient jdbc, MessageGroupRepository messageGroups, CommitOrder commitOrder, MessageObserver observer) {
        this.jdbc = jdbc;
        this.messageGroups = messageGroups;
        this.commitOrder = commitOrder;
        this.observer = observer;
    }

    /** Messages of a queue that were removed. */
    record Expired(long queueId, List<Long> ids) {

        private static Expired of(ResultSet row) throws SQLException {
            return new Expired(row.getLong(1), List.of((Long[]) row.getArray(2).getArray()));
        }
    }

    Due count(String account, long now, long until) {

        return jdbc.sql(COUNT)
                .param("account", account)
                .param("now", now)
                .param("until", until)
                .query((row, n) -> new Due(row.getLong(1), row.getLong(2)))
                .list()
                .get(0);
    }

    void removeExpired(String account, long now) {
        List<Expired> removed = jdbc.sql(REMOVE_EXPIRED)
                .param("account", account)
                .param("now", now)
                .query((row, n) -> Expired.of(row))
                .list();
        List<MessageGroupKey> groups = jdbc.sql(LOCK_EXPIRED_GROUPS)
                .param("account", account)
                .param("now", now)
                .query((row, n) -> new MessageGroupKey(0, row.getInt(1), row.getString(2)))
                .list();
        if (!groups.isEmpty()) {
            removed.addAll(jdbc.sql(REMOVE_EXPIRED_FIFO)
                    .param("consumerGroupId", ints(groups, MessageGroupKey::consumerGroupId))
                    .param("messageGroup", texts(groups, MessageGroupKey::name))
                    .param("now", now)
                    .query((row, n) -> Expired.of(row))
                    .list());
            messageGroups.updateHeads(groups, now);
        }

        commitOrder.afterCommit(() -> removed.forEach(queue -> observer.expired(queue.queueId(), queue.ids())));
    }
}
