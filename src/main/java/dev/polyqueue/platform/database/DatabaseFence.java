package dev.polyqueue.platform.database;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Keeps a server from acting on one database with what it remembers of another. Every transaction reads the database's
 * {@link #IDENTITY} along with its first statement. If that has changed, the fence closes, and all transactions fail
 * until the {@link DatabaseReloader} has finished.
 *
 * <p>Checking only new connections would not be enough, because a connection pooler hides them.
 */
@Component
final class DatabaseFence {

    /**
     * An expression whose value changes when PostgreSQL restarts or fails over, and when the database or its tables are
     * created anew. The path contains the IDs of both. It is null while the tables are missing.
     */
    static final String IDENTITY =
            "extract(epoch FROM pg_postmaster_start_time()) || ' ' || pg_relation_filepath(to_regclass('cluster'))";

    private static final String CANNOT_CONNECT_NOW = "57P03";

    /** @param obstacle why transactions fail; null while the fence is open */
    private record State(String identity, @Nullable SQLException obstacle) {}

    /** One transaction's check of the identity that it has read. */
    @FunctionalInterface
    interface Check {
        Check NONE = _ -> {};

        /** @throws SQLException if the transaction must roll back */
        void verify(@Nullable String identity) throws SQLException;
    }

    /** Null while the server starts. */
    private final AtomicReference<@Nullable State> state = new AtomicReference<>();

    private volatile Runnable onClose = () -> {};
    private volatile @Nullable Thread exempt;

    /** Sets the action that runs each time the fence closes. It must be short. */
    void onClose(Runnable action) {
        onClose = action;
    }

    /** Lets the current thread's transactions pass until {@link #open} or {@link #keepClosed} is called. */
    void exemptCurrentThread() {
        exempt = Thread.currentThread();
    }

    void open(String identity) {
        exempt = null;
        state.set(new State(identity, null));
    }

    /** Makes transactions fail with the reason why the reload has failed. */
    void keepClosed(SQLException obstacle) {
        exempt = null;
        state.set(new State("", obstacle));
    }

    /**
     * Admits a transaction, before it waits for a connection. Its check expects the identity of this moment, so it also
     * fails if a whole reload happens during that wait.
     *
     * @throws SQLException if the fence is closed
     */
    Check admit() throws SQLException {
        State admitted = state.get();
        if (admitted == null || Thread.currentThread().equals(exempt)) {
            return Check.NONE;
        }
        if (admitted.obstacle != null) {
            throw new SQLException(admitted.obstacle.getMessage(), admitted.obstacle.getSQLState());
        }
        return identity -> {
            if (!admitted.identity.equals(identity)) {
                if (state.compareAndSet(admitted, new State(admitted.identity, replaced()))) {
                    onClose.run();
                }
                throw replaced();
            }
        };
    }

    static SQLException replaced() {
        return new SQLException("The database was restarted or replaced", CANNOT_CONNECT_NOW);
    }
}
