package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.Outage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/**
 * Detects a connection pooler that may run each transaction in a different session, such as PgBouncer in transaction
 * mode.
 */
final class ConnectionPooler {

    private static final int ATTEMPTS = 5;
    private static final String FIND_OWN_STATEMENT_NAME =
            "SELECT name FROM pg_prepared_statements WHERE statement LIKE '%Polyqueue looks for this statement%'";

    /** The prefix of the driver's prepared statement names. Poolers that track prepared statements rename them. */
    private static final String DRIVER_PREFIX = "S_";

    private ConnectionPooler() {}

    /**
     * Whether the transactions of different clients share sessions.
     *
     * @throws DatabaseSetupException if they do, and the driver uses prepared statements that the pooler does not
     *     track. One client could then execute another client's statement
     */
    static boolean sharesSessions(Database database) {
        try (Connection one = database.connect()) {
            PGConnection driver = one.unwrap(PGConnection.class);
            boolean prepares = driver.getPrepareThreshold() != 0;
            driver.setPrepareThreshold(0);
            if (backendPid(one) == driver.getBackendPID() || !changesSessions(one, database)) {
                return false;
            }
            if (prepares && !tracksPreparedStatements(one)) {
                throw new DatabaseSetupException(Outage.PREPARED_STATEMENTS_LOST.explanation());
            }
            return true;
        } catch (SQLException e) {
            throw new DatabaseSetupException(
                    "Cannot query the database " + database.display() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Compares the backend process IDs of two connections. This detects both poolers that reuse the most recent session
     * and those that go round-robin.
     */
    private static boolean changesSessions(Connection one, Database database) throws SQLException {
        try (Connection other = database.connect()) {
            other.unwrap(PGConnection.class).setPrepareThreshold(0);
            other.setAutoCommit(false);
            int first = backendPid(one);
            boolean changed = false;
            for (int i = 0; i < ATTEMPTS && !changed; i++) {
                changed = backendPid(other) == first || backendPid(one) != first;
                other.rollback();
            }
            return changed;
        }
    }

    private static boolean tracksPreparedStatements(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement find = connection.prepareStatement(FIND_OWN_STATEMENT_NAME);
                Statement cleanup = connection.createStatement()) {
            find.unwrap(PGStatement.class).setPrepareThreshold(1);
            ResultSet row = find.executeQuery();
            String name = row.next() ? row.getString("name") : "";
            if (name.startsWith(DRIVER_PREFIX)) {
                cleanup.execute(
                        "DEALLOCATE " + connection.unwrap(PGConnection.class).escapeIdentifier(name));
                return false;
            }
            return true;
        } catch (SQLException e) {
            if (Outage.of(e) == Outage.PREPARED_STATEMENTS_LOST) {
                return false; // another client has left a statement with the same name
            }
            throw e;
        } finally {
            connection.rollback();
        }
    }

    private static int backendPid(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid() AS pid")) {
            row.next();
            return row.getInt("pid");
        }
    }
}
