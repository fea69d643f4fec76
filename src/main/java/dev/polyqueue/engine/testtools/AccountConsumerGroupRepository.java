package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.message.store.MessageSql;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Lists the consumer groups of an account. */
@Repository
class AccountConsumerGroupRepository {

    private static final String OF_ACCOUNT = MessageSql.expand("""
            SELECT queue.id, consumer_group.consumer_group_id, queue.kind = 'FIFO' AS fifo, queue.retention_ms,
                   ${deadLetterAfter} AS dead_letter_after, ${ifDeadLetterQueue(target.retention_ms)} AS target_retention
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id
            WHERE queue.account = :account ORDER BY consumer_group.consumer_group_id
            """);

    private final JdbcClient jdbc;

    AccountConsumerGroupRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<AccountConsumerGroup> findByAccount(String account) {
        return jdbc.sql(OF_ACCOUNT)
                .param("account", account)
                .query((row, _) -> new AccountConsumerGroup(
                        row.getLong("id"),
                        row.getInt("consumer_group_id"),
                        row.getBoolean("fifo"),
                        row.getLong("retention_ms"),
                        row.getInt("dead_letter_after"),
                        row.getLong("target_retention")))
                .list();
    }
}
