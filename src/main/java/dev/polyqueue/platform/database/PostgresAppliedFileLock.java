package dev.polyqueue.platform.database;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.applied.AppliedFileLock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/** An advisory lock on a separate connection, so that the work has its own transactions, and a crash frees it. */
@Component
class PostgresAppliedFileLock implements AppliedFileLock {

    private static final int LOCK_KEY = 7_814_707;

    /** The timeout frees the lock of a server that has gone silent. Each schema has a lock of its own. */
    private static final String TRY_LOCK = """
            SELECT pg_try_advisory_xact_lock(:key, hashtext(current_schema())) AS locked,
                   set_config('idle_in_transaction_session_timeout', :timeout, true)
            """;

    private final DataSource dataSource;

    PostgresAppliedFileLock(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    @Override
    public boolean tryWithLock(Duration timeout, Runnable work) {
        boolean done = false;
        try (Connection connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            boolean locked = JdbcClient.create(new SingleConnectionDataSource(connection, true))
                    .sql(TRY_LOCK)
                    .param("key", LOCK_KEY)
                    .param("timeout", Long.toString(timeout.toMillis()))
                    .query((row, _) -> row.getBoolean("locked"))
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
}
