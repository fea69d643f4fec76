package dev.polyqueue.engine.queue;

import static dev.polyqueue.engine.sql.SqlArrays.ints;

import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Applies queue changes, such as a purge or a new delay, to the queue's messages. Uses SQL because messages are not
 * entities.
 */
@Repository
class QueueMessageRepository {

    private static final String DISCARD = """
            INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since) SELECT unnest(:consumerGroupIds::int4[]), :queueId, :since
            """;

    /** Locks all message groups of a FIFO queue in name order, like all other transactions, to avoid deadlocks. */
    private static final String LOCK_MESSAGE_GROUPS = """
            SELECT count(*) FROM (
              SELECT 1 FROM fifo_message_group
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              ORDER BY consumer_group_id, message_group FOR UPDATE) AS locked
            """;

    /**
     * Applies the new delay to the messages that were never received. It leaves the backlog alone, which is visible
     * under both delays.
     */
    private static final String DELAY_WAITING = """
            UPDATE fifo_delivery SET visible_at = sent_at + :delay
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND receive_count = 0
              AND greatest(visible_at, sent_at + :delay) > :now
            """;

    /**
     * Sets each message group's {@code ready_at} to the time when its first message becomes visible, unless the group
     * is empty, or was ready and still is. Like every change to a message group, it increments {@code version}.
     */
    private static final String UPDATE_READY_TIMES = """
            WITH head AS MATERIALIZED (
              SELECT known.ctid AS row_id, first.visible_at FROM fifo_message_group AS known
              CROSS JOIN LATERAL (
                SELECT visible_at FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = known.consumer_group_id
                  AND message_group = known.message_group AND sequence >= known.first_sequence
                ORDER BY sequence LIMIT 1) AS first
              WHERE known.queue_id = :queueId AND known.consumer_group_id = :consumerGroupId
                AND greatest(known.ready_at, first.visible_at) > :now)
            UPDATE fifo_message_group SET version = version + 1, ready_at = head.visible_at
            FROM head WHERE fifo_message_group.queue_id = :queueId AND fifo_message_group.ctid = head.row_id
            """;

    private final JdbcClient jdbc;

    QueueMessageRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Marks consumer groups as discarded. Maintenance then removes their messages in small steps.
     *
     * @param since the current real time, in epoch milliseconds
     */
    void discard(Queue queue, List<ConsumerGroup> consumerGroups, long since) {
        jdbc.sql(DISCARD)
                .param("consumerGroupIds", ints(consumerGroups, ConsumerGroup::id))
                .param("queueId", queue.id())
                .param("since", since)
                .update();
    }

    /** Applies a new delay, counted from the send time, to the messages of a FIFO queue that were never received. */
    void delayWaiting(Queue queue, Duration delay, long now) {
        on(queue, LOCK_MESSAGE_GROUPS).query(_ -> {});
        on(queue, DELAY_WAITING)
                .param("delay", delay.toMillis())
                .param("now", now)
                .update();
        on(queue, UPDATE_READY_TIMES).param("now", now).update();
    }

    private StatementSpec on(Queue queue, String sql) {
        return jdbc.sql(sql)
                .param("queueId", queue.id())
                .param("consumerGroupId", queue.primary().id());
    }
}
