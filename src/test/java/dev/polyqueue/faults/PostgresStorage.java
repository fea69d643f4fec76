package dev.polyqueue.faults;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.PostgresKill;
import dev.polyqueue.testing.TestDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** A database on the bundled PostgreSQL. */
final class PostgresStorage implements Storage {

    private static final Duration MAX_RECOVERY = Duration.ofMinutes(4);

    private final EmbeddedPostgres postgres;
    private final TestDatabase database;

    PostgresStorage(EmbeddedPostgres postgres, String databaseName) throws SQLException {
        this.postgres = postgres;
        database = new TestDatabase(databaseName, postgres.url(databaseName), postgres.username(), postgres.password());
        execute("CREATE DATABASE " + databaseName + " " + EmbeddedPostgres.DATABASE_OPTIONS);
    }

    @Override
    public TestDatabase database() {
        return database;
    }

    @Override
    public List<TestDatabase> nextNodes() {
        return List.of();
    }

    @Override
    public void inject(Fault fault, Schedule.Step step) throws SQLException {
        switch (fault) {
            case TERMINATED_CONNECTIONS ->
                execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + database.name()
                        + "'");
            case DATABASE_CRASH -> crash();
            default -> throw new IllegalArgumentException(fault.name());
        }
    }

    /** Kills PostgreSQL, and waits until it has been restarted and has recovered. */
    private void crash() {
        long killed = postgres.pid();
        PostgresKill.now(killed);
        await("PostgreSQL to recover")
                .atMost(MAX_RECOVERY)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> {
                    execute("SELECT 1");
                    return postgres.pid() != killed;
                });
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection(postgres.url(), postgres.username(), postgres.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
