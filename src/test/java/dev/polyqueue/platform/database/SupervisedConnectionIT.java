package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * What every connection of a server guarantees, tested without a server. The slow tests in {@code resilience} show the
 * same with real crashes, freezes and restores.
 */
class SupervisedConnectionIT {

    private static final TestDatabase DATABASE = TestPostgres.newDatabaseWithTables();
    private static final DatabaseTimeouts TIMEOUTS =
            new DatabaseTimeouts(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofMillis(300));
    private static final String SETTINGS = """
            SELECT concat_ws(', ', current_setting('transaction_isolation'), current_setting('synchronous_commit'),
              current_setting('statement_timeout'), current_setting('idle_in_transaction_session_timeout'),
              current_setting('lock_timeout'))""";
    private static final String EXPECTED_SETTINGS = "read committed, on, 15s, 10s, 300ms";

    private final DatabaseFence fence = new DatabaseFence();
    private final DatabaseStatus status = new DatabaseStatus(
            outage -> {}, new DatabaseStatus(outage -> {}, null, System::nanoTime), System::nanoTime);
    private TransactionSettings settings = TransactionSettings.plain(TIMEOUTS);

    @AutoClose
    private final TcpProxy network = TcpProxy.to(DATABASE);

    @AutoClose
    private final HikariDataSource pool = poolWithUnsafeDefaults(network.route(DATABASE));

    @AutoClose("stopWatchdog")
    private final SupervisedDataSource dataSource =
            new SupervisedDataSource(pool, () -> settings, status, fence, false, status::failed);

    @Test
    void everyTransactionOnAConnectionOverridesTheDefaults() throws SQLException {
        try (Connection connection = begin()) {
            assertThat(query(connection, SETTINGS)).isEqualTo(EXPECTED_SETTINGS);
            connection.commit();
            assertThat(query(connection, SETTINGS)).as("after a commit").isEqualTo(EXPECTED_SETTINGS);
            connection.rollback();
            assertThat(query(connection, SETTINGS)).as("after a rollback").isEqualTo(EXPECTED_SETTINGS);
        }
    }

    @Test
    void theSettingsAlsoPrecedeAStatementThatIsNotPrepared() throws SQLException {
        try (Connection connection = begin();
                Statement statement = connection.createStatement()) {
            ResultSet row = statement.executeQuery(SETTINGS);
            row.next();

            assertThat(row.getString(1)).isEqualTo(EXPECTED_SETTINGS);
        }
    }

    @Test
    void aTransactionsOwnTimeoutReplacesTheDefault() throws SQLException {
        try (Connection connection = begin();
                PreparedStatement statement = connection.prepareStatement("SELECT current_setting(?)")) {
            statement.setQueryTimeout(120);
            statement.setString(1, "statement_timeout");
            ResultSet row = statement.executeQuery();
            row.next();

            assertThat(row.getString(1)).isEqualTo("2min");
        }
    }

    @Test
    void aStatementOutsideATransactionIsRefused() throws SQLException {
        dataSource.requireTransactions();

        try (Connection connection = dataSource.getConnection()) {
            assertThatThrownBy(() -> query(connection, "SELECT 1"))
                    .isInstanceOf(IllegalTransactionStateException.class);
        }
    }

    @Test
    void transactionsFailOnceTheTablesHaveBeenReplaced() throws SQLException {
        fence.open(DATABASE.jdbc().queryForObject("SELECT " + DatabaseFence.IDENTITY, String.class));

        try (Connection connection = begin()) {
            query(connection, "SELECT 1");
            connection.commit();
            DATABASE.jdbc().execute("TRUNCATE cluster"); // gives the table a new file, as a restore does

            assertThatThrownBy(() -> query(connection, "SELECT 1")).hasMessageContaining("restarted or replaced");
        }
        assertThatThrownBy(this::begin).hasMessageContaining("restarted or replaced");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first statement", "later statement", "commit", "rollback"})
    void aCallThatGetsNoResponseIsAborted(String call) throws SQLException {
        Duration timeout = Duration.ofMillis(500);
        settings = TransactionSettings.plain(new DatabaseTimeouts(timeout, TIMEOUTS.idleTransaction(), timeout));
        Connection connection = await("a response within the short timeout")
                .ignoreExceptions()
                .until(() -> prepareFor(call), Objects::nonNull);
        network.silenceAll();

        CompletableFuture<Throwable> failure = Background.call(() -> catchThrowable(() -> {
            switch (call) {
                case "commit" -> connection.commit();
                case "rollback" -> connection.rollback();
                default -> query(connection, "SELECT 2");
            }
        }));

        try {
            assertThat(failure).succeedsWithin(Duration.ofSeconds(20)).isInstanceOf(SQLException.class);
            assertThat(status.isAvailable()).isFalse();
        } finally {
            network.cut();
        }
    }

    private Connection prepareFor(String call) throws SQLException {
        Connection connection = begin();
        if (!call.equals("first statement")) {
            query(connection, "SELECT 1");
        }
        return connection;
    }

    /** Citus reports a worker that has missed the second phase of a commit only with this warning. */
    @Test
    void aCommitFailsIfACitusWorkerHasMissedIt() throws SQLException {
        DATABASE.jdbc().execute("""
                CREATE TABLE on_worker (id integer);
                CREATE FUNCTION warn() RETURNS trigger LANGUAGE plpgsql AS $$
                BEGIN RAISE WARNING 'failed to commit transaction on worker:5432'; RETURN NULL; END $$;
                CREATE CONSTRAINT TRIGGER warn AFTER INSERT ON on_worker INITIALLY DEFERRED
                FOR EACH ROW EXECUTE FUNCTION warn()""");

        try (Connection connection = begin()) {
            query(connection, "INSERT INTO on_worker VALUES (1) RETURNING id");

            assertThatThrownBy(connection::commit).hasMessageContaining("failed to commit transaction");
        }
    }

    /** Citus commits in two phases only if the coordinator has written to a table that Citus manages. */
    @Test
    void aWriteOnACitusCoordinatorForcesATwoPhaseCommit() throws SQLException {
        settings = TransactionSettings.coordinator(TIMEOUTS, 15);
        JdbcTemplate jdbc = DATABASE.jdbc();
        jdbc.execute("CREATE TABLE coordinator_write AS SELECT 1 AS id");

        try (Connection connection = begin()) {
            query(connection, "SELECT 1");
            connection.commit();
            assertThat(jdbc.queryForList("TABLE coordinator_write")).hasSize(1);

            query(connection, "UPDATE clock_lead SET millis = 0 RETURNING id");
            connection.commit();
            assertThat(jdbc.queryForList("TABLE coordinator_write")).isEmpty();
        }
    }

    private Connection begin() throws SQLException {
        Connection connection = dataSource.getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private static String query(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            ResultSet row = statement.executeQuery();
            row.next();
            return row.getString(1);
        }
    }

    private static HikariDataSource poolWithUnsafeDefaults(TestDatabase database) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(database.url());
        pool.setUsername(database.user());
        pool.setPassword(database.password());
        pool.setMinimumIdle(0);
        pool.setConnectionInitSql("""
                SET default_transaction_isolation = 'repeatable read'; SET synchronous_commit = off;
                SET statement_timeout = 0; SET idle_in_transaction_session_timeout = 0; SET lock_timeout = 0""");
        return pool;
    }
}
