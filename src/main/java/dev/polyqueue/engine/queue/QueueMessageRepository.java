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
            SELECT message_group FROM fifo_message_group
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
            ORDER BY consumer_group_id, message_group
            FOR UPDATE
            """;

    /** Applies the new delay to the messages that were never received. */
    private static final String DELAY_WAITING = """
            UPDATE fifo_delivery SET visible_at = sent_at + :delay
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND receive_count = 0
            """;

    /**
     * Sets each message group's {@code ready_at} to the time when its first message becomes visible. Empty groups keep
     * their value. Like every change to a message group, it increments {@code version}.
     */
    private static final String UPDATE_READY_TIMES = """
            UPDATE fifo_message_group
            SET version = version + 1, ready_at = coalesce((
              SELECT fifo_delivery.visible_at FROM fifo_delivery
              WHERE fifo_delivery.queue_id = :queueId AND fifo_delivery.consumer_group_id = fifo_message_group.consumer_group_id
                AND fifo_delivery.message_group = fifo_message_group.message_group
              ORDER BY fifo_delivery.sequence
              LIMIT 1), fifo_message_group.ready_at)
            WHERE fifo_message_group.queue_id = :queueId AND fifo_message_group.consumer_group_id = :consumerGroupId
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
    void delayWaiting(Queue queue, Duration delay) {
        on(queue, LOCK_MESSAGE_GROUPS).query(row -> {});
        on(queue, DELAY_WAITING).param("delay", delay.toMillis()).update();
        on(queue, UPDATE_READY_TIMES).update();
    }

    private StatementSpec on(Queue queue, String sql) {
        return jdbc.sql(sql)
                .param("queueId", queue.id())
                .param("consumerGroupId", queue.primary().id());
    }
}
