package dev.polyqueue.engine.queue;

import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Finds the queues that have pauses. */
@Repository
class PauseRepository {

    private static final String WITH_PAUSES = """
            SELECT provider, account, region, name FROM queue
            WHERE (:account::text IS NULL OR account = :account)
              AND (paused_until > 0 OR id IN (SELECT queue_id FROM consumer_group WHERE paused_until > 0))
            ORDER BY id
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
}
