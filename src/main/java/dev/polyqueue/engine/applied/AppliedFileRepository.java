package dev.polyqueue.engine.applied;

import dev.polyqueue.engine.StoreUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Repository;

/** Stores the records of applied files, and has the lock that guards them. */
@Repository
class AppliedFileRepository {

    private static final int LOCK_KEY = 7_814_707;

    /** The timeout frees the lock of a server that has gone silent. Each schema has a lock of its own. */
    private static final String TRY_LOCK = """
            SELECT pg_try_advisory_xact_lock(:key, hashtext(current_schema())) AS locked,
                   set_config('idle_in_transaction_session_timeout', :timeout, true)
            """;

    private static final String ALL = "SELECT id, path, content FROM applied_file ORDER BY applied_at DESC, id";

    private static final String SAVE = """
            INSERT INTO applied_file (id, path, content, applied_at) VALUES (:id, :path, :content, :now)
            ON CONFLICT (id) DO UPDATE
              SET path = EXCLUDED.path, content = EXCLUDED.content, applied_at = EXCLUDED.applied_at
            """;

    private static final String REMOVE_OLDEST = """
            DELETE FROM applied_file WHERE id IN (
                SELECT id FROM applied_file WHERE applied_at <> :now ORDER BY applied_at DESC, id OFFSET :kept)
            """;

    private final JdbcClient jdbc;
    private final DataSource dataSource;

    AppliedFileRepository(JdbcClient jdbc, DataSource dataSource) {
        this.jdbc = jdbc;
        this.dataSource = dataSource;
    }

    /**
     * Runs the work unless another server has the lock. A separate connection holds it, so that the work has its own
     * transactions, and a crash frees it at once.
     *
     * @param timeout how long the lock is held at most
     * @return whether the work has run
     */
    boolean tryWithLock(Duration timeout, Runnable work) {
        boolean done = false;
        try (Connection connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            boolean locked = JdbcClient.create(new SingleConnectionDataSource(connection, true))
                    .sql(TRY_LOCK)
                    .param("key", LOCK_KEY)
                    .param("timeout", Long.toString(timeout.toMillis()))
                    .query((row, n) -> row.getBoolean("locked"))
                    .single();
            if (locked) {
                work.run();
                done = true;
            }
            connection.rollback();
        } catch (SQLException broken) {
            if (!done) { // otherwise the lock has gone with its connection
                throw new StoreUnavailableException(broken);
            }
        }
        return done;
    }

    List<AppliedFile> all() {
        return jdbc.sql(ALL)
                .query((row, n) -> new AppliedFile(
                        row.getObject("id", UUID.class), row.getString("path"), row.getString("content")))
                .list();
    }

    void save(AppliedFile file, long now) {
        jdbc.sql(SAVE)
                .param("id", file.id())
                .param("path", file.path())
                .param("content", file.content())
                .param("now", now)
                .update();
    }

    /** @param kept how many records stay besides those that were saved at this time */
    void removeOldest(int kept, long now) {
        jdbc.sql(REMOVE_OLDEST).param("now", now).param("kept", kept).update();
    }
}
