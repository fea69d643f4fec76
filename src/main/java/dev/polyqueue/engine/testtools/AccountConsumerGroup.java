package dev.polyqueue.engine.testtools;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A consumer group of an account, with the queue settings that statements on its messages need.
 *
 * @param retention the queue's retention period, in milliseconds
 */
record AccountConsumerGroup(long queueId, int id, boolean fifo, long retention) {

    private static final String OF_ACCOUNT = """
            SELECT queue.id, consumer_group.consumer_group_id, queue.kind = 'FIFO' AS fifo, queue.retention_ms
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id
            WHERE queue.account = :account ORDER BY consumer_group.consumer_group_id
            """;

    static List<AccountConsumerGroup> of(JdbcClient jdbc, String account) {
        return jdbc.sql(OF_ACCOUNT)
                .param("account", account)
                .query((row, n) -> new AccountConsumerGroup(
                        row.getLong("id"),
                        row.getInt("consumer_group_id"),
                        row.getBoolean("fifo"),
                        row.getLong("retention_ms")))
                .list();
    }
}
