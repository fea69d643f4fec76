package dev.polyqueue.platform.database;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Runs when the {@link DatabaseFence} has closed: waits until the database is complete, has the server read everything
 * again by publishing a {@link DatabaseReplacedEvent}, and then opens the fence.
 */
@Service
class DatabaseReloader implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(DatabaseReloader.class);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final String UNDEFINED_TABLE = "42P01";

    /** Fails if the tables are missing. */
    private static final String IDENTITY =
            "SELECT " + DatabaseFence.IDENTITY + " FROM (SELECT count(*) FROM cluster) AS one";

    /** Lists the tables in Polyqueue's schema, each with the number of its primary, unique and foreign keys. */
    private static final String TABLES = """
            SELECT relname, (SELECT count(*) FROM pg_constraint
                             WHERE conrelid = pg_class.oid AND contype IN ('p', 'u', 'f')) AS keys
            FROM pg_class
            WHERE relkind = 'r' AND relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = 'cluster'::regclass)
            """;

    private record Table(String name, int keys) {}

    private final DatabaseFence fence;
    private final PoolSupervisor pool;
    private final DatabaseStatus status;
    private final SchemaMigration migration;
    private final JdbcClient jdbc;
    private final TransactionRunner transactions;
    private final ApplicationEventPublisher events;
    private final TaskScheduler scheduler;
    private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute(System::nanoTime);
    private volatile List<Table> tablesAtStartup = List.of();

    DatabaseReloader(
            DatabaseFence fence,
            PoolSupervisor pool,
            DatabaseStatus status,
            SchemaMigration migration,
            JdbcClient jdbc,
            TransactionRunner transactions,
            ApplicationEventPublisher events,
            TaskScheduler scheduler) {
        this.fence = fence;
        this.pool = pool;
        this.status = status;
        this.migration = migration;
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.events = events;
        this.scheduler = scheduler;
    }

    @Override
    public void afterSingletonsInstantiated() {
        fence.onClose(() -> reloadAfter(Duration.ZERO));
        fence.open(transactions.call(() -> {
            Predicate<String> isOwn = MigratedSchema.ownNames(); // the keys of other people's tables come and go
            tablesAtStartup =
                    tables().stream().filter(table -> isOwn.test(table.name)).toList();
            return identity();
        }));
    }

    /** Stops all transactions if a server of a later release has migrated the schema beyond what this one can use. */
    @Scheduled(fixedDelay = 5, initialDelay = 5, timeUnit = TimeUnit.SECONDS)
    void checkSchemaVersion() {
        try {
            requireUsableSchema();
        } catch (SQLException mismatch) {
            fence.keepClosed(report(mismatch));
            reloadAfter(RETRY_PAUSE);
        }
    }

    private void requireUsableSchema() throws SQLException {
        SchemaVersion own = migration.version();
        if (own == null) {
            return;
        }
        if (!transactions.call(() -> own.isUsable(jdbc))) {
            throw Outage.schemaMismatch("it " + own.mismatch(transactions.call(() -> own.inDatabase(jdbc))));
        }
    }

    private void reloadAfter(Duration pause) {
        var _ = scheduler.schedule(this::reload, scheduler.getClock().instant().plus(pause));
    }

    private void reload() {
        fence.exemptCurrentThread();
        try {
            pool.renewConnections(); // some may still lead to the old database
            String identity = transactions.call(this::identity);
            requireCompleteRestore();
            requireUsableSchema();
            events.publishEvent(new DatabaseReplacedEvent());
            fence.open(identity);
            log.info("The database was restarted or replaced, so the server has reloaded its state");
        } catch (SQLException | RuntimeException failure) {
            fence.keepClosed(report(failure));
            reloadAfter(RETRY_PAUSE);
        }
    }

    /**
     * {@code pg_restore} creates the tables, then fills them one by one, and adds their keys last. A server that began
     * earlier would take the rows that are still missing for deleted ones.
     */
    private void requireCompleteRestore() throws SQLException {
        for (Table table : transactions.call(this::tables)) {
            if (tablesAtStartup.stream().anyMatch(known -> known.name.equals(table.name) && known.keys > table.keys)) {
                throw new SQLException("table \"" + table.name + "\" is missing a key constraint", UNDEFINED_TABLE);
            }
        }
    }

    /** Returns the error with which transactions fail until the next attempt. */
    private SQLException report(Exception failure) {
        Outage outage = Outage.of(failure);
        SQLException cause = Outage.sql(failure);
        if (outage != null && cause != null) {
            status.failed(outage, failure);
            return cause;
        }
        if (logLimiter.tryAcquire()) {
            log.error("Cannot reload the server's state from the database, trying again", failure);
        }
        return DatabaseFence.replaced();
    }

    private String identity() {
        return jdbc.sql(IDENTITY).query(String.class).single();
    }

    private List<Table> tables() {
        return jdbc.sql(TABLES)
                .query((row, _) -> new Table(row.getString("relname"), row.getInt("keys")))
                .list();
    }
}
