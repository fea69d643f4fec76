package dev.polyqueue.testing;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A database that only one test, or one test class, uses. */
public record TestDatabase(String name, String url, String user, String password) {

    /** Opens a new connection, which the caller must close. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url, user, password);
    }

    /** Runs each statement on a new connection, which commits at once. */
    public JdbcTemplate jdbc() {
        return new JdbcTemplate(new DriverManagerDataSource(url, user, password));
    }

    /** This database on each worker of Citus, or else itself. */
    public List<TestDatabase> messageNodes() {
        if (!PostgresChoice.isCitus()) {
            return List.of(this);
        }
        CitusCluster cluster = CitusCluster.get();
        return cluster.workers().stream().map(node -> cluster.on(node, name)).toList();
    }

    /** Whether a transaction waits for a lock where the messages are. */
    public boolean hasLockWaiter() {
        return messageNodes().stream()
                .anyMatch(node -> Boolean.TRUE.equals(node.jdbc()
                        .queryForObject(
                                "SELECT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock')",
                                Boolean.class)));
    }

    /** Runs statements that create triggers, which Citus allows on its tables only on request. */
    public void createTriggers(String statements) {
        jdbc().execute("SET citus.enable_unsafe_triggers = on;\n" + statements);
    }
}
