package dev.polyqueue.engine.queue;

import static dev.polyqueue.engine.sql.SqlArrays.ints;

import dev.polyqueue.engine.queue.PauseService.Backlog;
import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Finds the queues that have pauses, and what a pause puts at risk. */
@Repository
class PauseRepository {

    private static final String WITH_PAUSES = """
            SELECT provider, account, region, name FROM queue
            WHERE (:account::text IS NULL OR account = :account)
              AND (paused_until > 0 OR id IN (SELECT queue_id FROM consumer_group WHERE paused_until > 0))
            ORDER BY id
            """;

    /** No index has the order of expiry, because a dead letter can keep its ID and begin a new retention period. */
    private static final String BACKLOG = """
            SELECT count(*) AS messages, min(sent_at) AS oldest FROM (
              SELECT sent_at FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = ANY (:consumerGroupId::int4[])
              UNION ALL
              SELECT sent_at FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = ANY (:consumerGroupId::int4[])) AS stored
            WHERE sent_at > :sentAfter
            """;

    private final JdbcClient jdbc;

    PauseRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<QueueKey> withPauses(@Nullable String account) {
        return jdbc.sql(WITH_PAUSES)
                .param("account", account, Types.VARCHAR)
                .query((row, _) -> new QueueKey(
                        Provider.valueOf(row.getString("provider")),
                        row.getString("account"),
                        row.getString("region"),
                        row.getString("name")))
                .list();
    }

    Backlog backlog(Queue queue, List<ConsumerGroup> groups, long now) {
        long retention = queue.settings().retention().toMillis();
        return jdbc.sql(BACKLOG)
                .param("queueId", queue.id())
                .param("consumerGroupId", ints(groups, ConsumerGroup::id))
                .param("sentAfter", queue.expiredUntil(now))
                .query((row, _) -> {
                    Long oldest = row.getObject("oldest", Long.class);
                    return new Backlog(row.getLong("messages"), oldest == null ? null : oldest + retention);
                })
                .single();
    }
}
