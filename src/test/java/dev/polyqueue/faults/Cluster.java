package dev.polyqueue.faults;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.PostgresKill;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Server processes on a new database. Each reaches it through a proxy of its own. */
final class Cluster implements AutoCloseable {

    private static final Duration MAX_RECOVERY = Duration.ofMinutes(4);

    /** Short enough for faults to outlast them. {@code -Dfaults.defaultTimeouts} is for jars that lack these settings. */
    private static final Map<String, String> TIMEOUTS = Boolean.getBoolean("faults.defaultTimeouts")
            ? Map.of()
            : Map.of("POLYQUEUE_DATABASE_TIMEOUT", "4s", "POLYQUEUE_DATABASE_IDLE_TRANSACTION_TIMEOUT", "3s");

    private final EmbeddedPostgres postgres;
    private final TestDatabase database;
    private final List<Node> nodes = new ArrayList<>();

    /** @param postgres which nobody else uses, since it will crash */
    Cluster(EmbeddedPostgres postgres, String databaseName) throws SQLException {
        this.postgres = postgres;
        database = new TestDatabase(databaseName, postgres.url(databaseName), postgres.username(), postgres.password());
        execute("CREATE DATABASE " + databaseName);
    }

    /** Starts another server, and waits until it is ready. */
    Node start() {
        TcpProxy network = TcpProxy.to(database);
        Node node = new Node(nodes.size() + 1, ServerProcess.launch(network.route(database), TIMEOUTS), network);
        nodes.add(node);
        node.process().awaitReady();
        return node;
    }

    /** All servers that were ever started. */
    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    void terminateConnections() throws SQLException {
        execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + database.name() + "'");
    }

    /** Kills PostgreSQL, and waits until it has been restarted and has recovered. */
    void crashDatabase() {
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

    @Override
    public void close() {
        for (Node node : nodes) {
            node.process().close();
            node.network().close();
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection(postgres.url(), postgres.username(), postgres.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
