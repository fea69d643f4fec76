package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.SQLExceptionOverride;
import dev.polyqueue.engine.transaction.Outage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Provides connections that rely on no session state and on which no call blocks forever.
 *
 * <p>Every statement must run in a transaction, whose first statement also sends the {@link TransactionSettings}. A
 * watchdog aborts calls that the database does not answer in time. The driver's socket timeout cannot do that, because
 * it does not apply to writes. Outages are reported to {@link DatabaseStatus}.
 */
final class SupervisedDataSource extends DelegatingDataSource {

    private static final long CHECK_MILLIS = 200;
    private static final Duration ABANDON_AFTER = Duration.ofSeconds(1);

    private final Supplier<TransactionSettings> settings;
    private final HikariDataSource pool;
    private final DatabaseStatus status;
    private final DatabaseFence fence;
    private final boolean toWorkers;
    private final BiConsumer<Outage, SQLException> onConnectFailure;
    private final Set<SupervisedConnection> inUse = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService watchdog;
    private volatile boolean transactionsRequired;

    /**
     * @param pool a pool that has not been started yet
     * @param toWorkers whether the pool connects to a Citus node, so that a failure affects only some queues
     * @param onConnectFailure called if the pool cannot connect
     */
    SupervisedDataSource(
            HikariDataSource pool,
            Supplier<TransactionSettings> settings,
            DatabaseStatus status,
            DatabaseFence fence,
            boolean toWorkers,
            BiConsumer<Outage, SQLException> onConnectFailure) {
        super(pool);
        this.settings = settings;
        this.pool = pool;
        this.status = status;
        this.fence = fence;
        this.toWorkers = toWorkers;
        this.onConnectFailure = onConnectFailure;
        pool.setExceptionOverride(new StatementFailures(status, toWorkers));
        CustomizableThreadFactory threads = new CustomizableThreadFactory("database-watchdog-");
        threads.setDaemon(true);
        this.watchdog = Executors.newSingleThreadScheduledExecutor(threads);
        watchdog.scheduleWithFixedDelay(
                TaskUtils.decorateTaskWithErrorHandler(this::abortSilent, null, true),
                CHECK_MILLIS,
                CHECK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public Connection getConnection() throws SQLException {
        DatabaseFence.Check check = fence.admit();
        // Each Citus node has its own identity, and the fence knows only the coordinator's.
        SupervisedConnection connection = new SupervisedConnection(
                borrow(),
                settings.get(),
                toWorkers ? DatabaseFence.Check.NONE : check,
                transactionsRequired,
                inUse::remove);
        inUse.add(connection);
        return connection.proxy();
    }

    private Connection borrow() throws SQLException {
        try {
            return pool.getConnection();
        } catch (SQLException e) {
            Outage outage = Outage.of(e);
            if (outage != null && !pool.isClosed() && !Thread.currentThread().isInterrupted()) {
                onConnectFailure.accept(outage, e);
            }
            throw e;
        }
    }

    /** Replaces all connections, because a failure of one probably affects the others too. */
    void renewConnections() {
        HikariPoolMXBean running = pool.getHikariPoolMXBean();
        if (running != null) {
            running.softEvictConnections();
        }
    }

    /** Replaces all connections, and aborts the calls that have been running for over a second. */
    void abandonWaitingCalls() {
        renewConnections();
        abort(connection -> connection.hasWaited(ABANDON_AFTER));
    }

    void requireTransactions() {
        transactionsRequired = true;
    }

    /**
     * Aborts overdue calls. One silent connection suggests that the others are silent too, so calls with a longer
     * timeout are aborted with it.
     */
    private void abortSilent() {
        if (inUse.stream().anyMatch(SupervisedConnection::isOverdue)) {
            renewConnections();
            if (!toWorkers && !status.hasFailedWorker()) {
                status.failed(Outage.UNREACHABLE, new SQLException("A connection stopped responding", "08006"));
            }
            abort(connection -> connection.isOverdue() || connection.isInLongCall());
        }
    }

    private void abort(Predicate<SupervisedConnection> which) {
        for (SupervisedConnection connection : inUse) {
            if (which.test(connection)) {
                inUse.remove(connection);
                connection.abort();
            }
        }
    }

    void stopWatchdog() {
        watchdog.shutdownNow();
    }

    /** Hikari passes all failures of statements and commits to this listener. */
    private record StatementFailures(DatabaseStatus status, boolean toWorkers) implements SQLExceptionOverride {

        @java.lang.Override
        public Override adjudicate(SQLException failure) {
            Outage outage = Outage.of(failure);
            // one broken connection does not prove that the database is unreachable; a failed new connection does
            if (outage == null || outage == Outage.UNREACHABLE) {
                return Override.CONTINUE_EVICT;
            }
            if (Outage.isOnOtherNode(failure)) {
                status.workerFailed(outage, failure);
                return Override.DO_NOT_EVICT; // it is Citus's connection that broke, not this one
            }
            if (toWorkers) {
                status.workerFailed(outage, failure);
            } else {
                status.failed(outage, failure);
            }
            return Override.CONTINUE_EVICT;
        }
    }
}
