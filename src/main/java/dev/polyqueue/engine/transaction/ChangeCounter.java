package dev.polyqueue.engine.transaction;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Lets all servers notice changes of queues, topics and functions. Uses SQL instead of JPA, because a change may update any
 * unlocked row.
 */
@Repository
public class ChangeCounter {

    private static final String RAISE = """
            UPDATE change_counter SET changes = changes + 1
            WHERE id = coalesce((SELECT id FROM change_counter ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED), 1)
            """;

    // A promoted standby may lack the latest changes and reuse their numbers. Adding the start time of PostgreSQL, in
    // microseconds, tells them apart.
    private static final String READ = """
            SELECT sum(changes) + (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint FROM change_counter
            """;

    private final JdbcClient jdbc;

    public ChangeCounter(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Counts a change. A row stays locked until the end of the transaction, so this should come late in it. */
    public void raise() {
        jdbc.sql(RAISE).update();
    }

    /** A number that differs after every change of a queue, topic or function, and after a failover of the database. */
    public long read() {
        return jdbc.sql(READ).query(Long.class).single();
    }
}
