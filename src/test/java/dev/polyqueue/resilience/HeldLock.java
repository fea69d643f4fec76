package dev.polyqueue.resilience;

import dev.polyqueue.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** A transaction of the test that holds locks until it is closed. */
final class HeldLock implements AutoCloseable {

    private final TestDatabase database;
    private final Connection connection;
    private final int pid;

    /** @param statement takes the locks */
    HeldLock(TestDatabase database, String statement) throws SQLException {
        this.database = database;
        this.connection = database.connect();
        connection.setAutoCommit(false);
        this.pid =
                Integer.parseInt(Sql.run(connection, "SELECT pg_backend_pid()").get(0));
        Sql.run(connection, "SET idle_in_transaction_session_timeout = 0"); // the bundled PostgreSQL has one
        Sql.run(connection, statement);
    }

    /** Waits until a backend waits for these locks, and returns its process id. */
    int awaitWaiter() {
        return Sql.awaitBlockedBy(database, pid);
    }

    /** The process id of a backend that waits for these locks now. */
    Optional<Integer> waiter() {
        return Sql.backends(database, pid + " = ANY (pg_blocking_pids(pid))").stream()
                .map(Integer::valueOf)
                .findAny();
    }

    /** Releases the locks. Calling it again has no effect. */
    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
