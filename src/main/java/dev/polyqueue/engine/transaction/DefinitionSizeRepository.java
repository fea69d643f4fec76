package dev.polyqueue.engine.transaction;

import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** Reads the size of all stored definitions, which triggers keep in the table {@code definition_size}. */
@Repository
public class DefinitionSizeRepository {

    private static final String GROWS_BEYOND = """
            SELECT (nullif(current_setting('polyqueue.growth', true), '')::bigint > 0 AND sum(bytes) > :limit) IS TRUE
            FROM definition_size
            """;

    /** Measures the accounts only if the total is above the limit, because that reads all their rows. */
    private static final String EXCEED = """
            SELECT CASE WHEN sum(bytes) <= :limit THEN false ELSE :limit < (
                SELECT coalesce(sum(definition_bytes(definition)), 0) FROM (
                    SELECT account, to_jsonb(q) AS definition FROM queue q WHERE :queues
                    UNION ALL
                    SELECT q.account, to_jsonb(g) FROM consumer_group g JOIN queue q ON q.id = g.queue_id WHERE :queues
                    UNION ALL
                    SELECT account, to_jsonb(t) FROM topic t
                    UNION ALL
                    SELECT t.account, to_jsonb(s) FROM subscription s JOIN topic t ON t.id = s.topic_id) AS owned
                WHERE :all OR account IN (:accounts)) END
            FROM definition_size
            """;

    private static final String LOCK = "SELECT true FROM pg_advisory_xact_lock(7814708, hashtext(current_schema()))";

    private final JdbcClient jdbc;

    DefinitionSizeRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Makes other transactions that call this wait until the current one has ended. */
    void lock() {
        jdbc.sql(LOCK).query(Boolean.class).single();
    }

    /** Whether the current transaction has added more than it has removed, and the total is now above a limit. */
    boolean growsBeyond(long limit) {
        return jdbc.sql(GROWS_BEYOND).param("limit", limit).query(Boolean.class).single();
    }

    /** Whether the texts in the topics, and optionally the queues, of some or all accounts exceed a limit. */
    @Transactional(readOnly = true)
    boolean exceed(@Nullable Set<String> accounts, boolean withQueues, long limit) {
        return jdbc.sql(EXCEED)
                .param("all", accounts == null)
                .param("accounts", Objects.requireNonNullElse(accounts, Set.of("")))
                .param("queues", withQueues)
                .param("limit", limit)
                .query(Boolean.class)
                .single();
    }
}
