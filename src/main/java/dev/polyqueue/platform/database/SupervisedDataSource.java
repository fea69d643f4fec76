package dev.polyqueue.platform.database;

import dev.polyqueue.engine.database.DatabaseTimeouts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Hands out connections on which nothing depends on the database session, and no call waits for ever.
 *
 * <p>Every statement must run in a transaction, whose first statement brings the {@link TransactionSettings} along. A call that the
 * database does not answer in time is aborted by a watchdog. The driver's socket timeout cannot do that, because it does not apply
 * to writes.
 */
final class SupervisedDataSource extends DelegatingDataSource implements SmartInitializingSingleton, AutoCloseable {

    private static final long CHECK_MILLIS = 200;

    private final TransactionSettings settings;
    private final Consumer<SQLException> onSilence;
    private final Set<SupervisedConnection> inUse = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService watchdog;
    private volatile boolean started;

    /** @param onSilence called before a silent connection is aborted */
    SupervisedDataSource(DataSource pool, DatabaseTimeouts timeouts, Consumer<SQLException> onSilence) {
        super(pool);
        this.settings = new TransactionSettings(timeouts);
        this.onSilence = onSilence;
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
        SupervisedConnection connection =
                new SupervisedConnection(super.getConnection(), settings, started, inUse::remove);
        inUse.add(connection);
        return connection.proxy();
    }

    /** Until now, Hibernate had to read the catalog outside transactions, to validate the schema. */
    @Override
    public void afterSingletonsInstantiated() {
        started = true;
    }

    /** One silent connection suggests that the others are too, so calls that may take longer get no more time either. */
    private void abortSilent() {
        if (inUse.stream().anyMatch(SupervisedConnection::isOverdue)) {
            onSilence.accept(new SQLException("A connection has gone silent", "08006"));
            for (SupervisedConnection connection : inUse) {
                if (connection.isOverdue() || connection.isInLongCall()) {
                    inUse.remove(connection);
                    connection.abort();
                }
            }
        }
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
    }
}
