package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A transaction that holds locks until it is committed or closed, as another server's would. */
public final class HeldLock implements AutoCloseable {

    private final TestDatabase database;
    private final SingleConnectionDataSource connection;
    private final JdbcTemplate jdbc;
    private final int pid;

    /** @param statement takes the locks */
    public HeldLock(TestDatabase database, String statement) {
        this.database = database;
        this.connection = new SingleConnectionDataSource(database.url(), database.user(), database.password(), true);
        connection.setAutoCommit(false);
        this.jdbc = new JdbcTemplate(connection);
        this.pid = jdbc.queryForObject("SELECT pg_backend_pid()", Integer.class);
        jdbc.execute("SET idle_in_transaction_session_timeout = 0"); // the bundled PostgreSQL has one
        jdbc.execute(statement);
    }

    /**
     * Locks rows with {@code FOR SHARE}, the weakest lock that keeps others from changing them. A statement whose own
     * lock is too weak then behaves like one that has none.
     *
     * @param rows a table and a condition, such as {@code queue WHERE id = 1}, which must match a row
     */
    public static HeldLock on(TestDatabase database, String rows) {
        HeldLock lock = new HeldLock(database, "SELECT 1");
        assertThat(lock.jdbc.queryForList("SELECT 1 FROM " + rows + " FOR SHARE"))
                .as(rows)
                .isNotEmpty();
        return lock;
    }

    /** Runs more statements in the transaction. */
    public void execute(String statements) {
        jdbc.execute(statements);
    }

    /** Waits until a backend waits for these locks, and returns its process ID. */
    public int awaitWaiter() {
        return await("a backend that waits for the lock")
                .pollInterval(Duration.ofMillis(20))
                .until(this::waiter, Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until a backend on any Citus node waits for these locks. */
    public void awaitWaiterOnAnyNode() {
        await("a backend that waits for the lock")
                .pollInterval(Duration.ofMillis(20))
                .until(this::hasWaiterOnAnyNode);
    }

    /** The process ID of a backend on the same node that waits for these locks now. */
    public Optional<Integer> waiter() {
        return database
                .jdbc()
                .queryForList(
                        "SELECT pid FROM pg_stat_activity WHERE ? = ANY (pg_blocking_pids(pid))", Integer.class, pid)
                .stream()
                .findAny();
    }

    /** Starts a call in the background, and returns once it waits for these locks. Fails if the call ends instead. */
    public <T> CompletableFuture<T> block(Supplier<T> call) {
        CompletableFuture<T> result = Background.call(call);
        await("a call that waits for the lock")
                .pollInterval(Duration.ofMillis(10))
                .until(() -> result.isDone() || hasWaiterOnAnyNode());
        assertThat(result).as("a call that must wait for the lock").isNotDone();
        return result;
    }

    private boolean hasWaiterOnAnyNode() {
        if (!PostgresChoice.isCitus()) {
            return waiter().isPresent();
        }
        long globalPid = jdbc.queryForObject("SELECT citus_backend_gpid()", Long.class);
        return !database.jdbc()
                .queryForList("SELECT 1 FROM citus_lock_waits WHERE blocking_gpid = ?", globalPid)
                .isEmpty();
    }

    /** Commits the transaction's changes, which releases the locks. */
    public void commit() {
        jdbc.execute("COMMIT");
    }

    /** Rolls back whatever is not committed. Calling it again has no effect. */
    @Override
    public void close() {
        connection.destroy();
    }
}
