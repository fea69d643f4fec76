package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import dev.polyqueue.engine.database.Outage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Hands out connections on which nothing depends on the database session, and no call waits for ever.
 *
 * <p>Every statement must run in a transaction, whose first statement brings the {@link TransactionSettings} along. A call that the
 * database does not answer in time is aborted by a watchdog. The driver's socket timeout cannot do that, because it does not apply
 * to writes. Outages are reported to {@link DatabaseStatus}.
 */
final class SupervisedDataSource extends DelegatingDataSource implements SmartInitializingSingleton {

    private static final long CHECK_MILLIS = 200;

    private final TransactionSettings settings;
    private final HikariDataSource pool;
    private final DatabaseStatus status;
    private final Set<SupervisedConnection> inUse = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService watchdog;
    private volatile boolean started;

    /** @param pool not started yet */
    SupervisedDataSource(HikariDataSource pool, TransactionSettings settings, DatabaseStatus status) {
        super(pool);
        this.settings = settings;
        this.pool = pool;
        this.status = status;
        pool.setExceptionOverride(new StatementFailures(status));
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
        SupervisedConnection connection = new SupervisedConnection(borrow(), settings, started, inUse::remove);
        inUse.add(connection);
        return connection.proxy();
    }

    private Connection borrow() throws SQLException {
        try {
            return pool.getConnection();
        } catch (SQLException e) {
            Outage outage = Outage.of(e);
            if (outage != null && !pool.isClosed() && !Thread.currentThread().isInterrupted()) {
                status.failed(outage, e);
            }
            throw e;
        }
    }

    /** Replaces all connections, because what one of them has met probably applies to the others too. */
    void renewConnections() {
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    /** Until now, Hibernate had to read the catalog outside transactions, to validate the schema. */
    @Override
    public void afterSingletonsInstantiated() {
        started = true;
    }

    /** One silent connection suggests that the others are too, so calls that may take longer get no more time either. */
    private void abortSilent() {
        if (inUse.stream().anyMatch(SupervisedConnection::isOverdue)) {
            renewConnections();
            status.failed(Outage.UNREACHABLE, new SQLException("A connection has gone silent", "08006"));
            for (SupervisedConnection connection : inUse) {
                if (connection.isOverdue() || connection.isInLongCall()) {
                    inUse.remove(connection);
                    connection.abort();
                }
            }
        }
    }

    void stopWatchdog() {
        watchdog.shutdownNow();
    }

    /** Hikari passes all failures of statements and commits to this listener. */
    private record StatementFailures(DatabaseStatus status) implements SQLExceptionOverride {

        @java.lang.Override
        public Override adjudicate(SQLException failure) {
            Outage outage = Outage.of(failure);
            // one broken connection does not prove that the database is unreachable; a failed new connection does
            if (outage != null && outage != Outage.UNREACHABLE) {
                status.failed(outage, failure);
            }
            return Override.CONTINUE_EVICT;
        }
    }
}
