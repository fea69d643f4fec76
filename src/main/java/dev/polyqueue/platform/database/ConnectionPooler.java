package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.Outage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/** Finds out whether a database URL leads to a pooler that gives each transaction any session, as PgBouncer does in transaction mode. */
final class ConnectionPooler {

    private static final int ATTEMPTS = 5;
    private static final String OWN_NAME =
            "SELECT name FROM pg_prepared_statements WHERE statement LIKE '%Polyqueue looks for this statement%'";

    /** What the driver calls its prepared statements. Poolers that keep track of them choose other names. */
    private static final String DRIVER_PREFIX = "S_";

    private ConnectionPooler() {}

    /**
     * Whether transactions share sessions.
     *
     * @throws DatabaseSetupException if they do and the URL allows prepared statements that the pooler would mix up, which could execute a
     *     statement of another client
     */
    static boolean sharesSessions(Database database) {
        try (Connection one = database.connect()) {
            PGConnection driver = one.unwrap(PGConnection.class);
            boolean prepares = driver.getPrepareThreshold() != 0;
            driver.setPrepareThreshold(0);
            if (backend(one) == driver.getBackendPID() || !changesSessions(one, database)) {
                return false;
            }
            if (prepares && !tracksPreparedStatements(one)) {
                throw new DatabaseSetupException(Outage.PREPARED_STATEMENTS_LOST.explanation());
            }
            return true;
        } catch (SQLException e) {
            throw new DatabaseSetupException("Cannot query the database " + database.display() + ": " + e.getMessage(), e);
        }
    }

    /** A pooler gives the session that was used last to the next transaction, or goes through all in turn. Both show here. */
    private static boolean changesSessions(Connection one, Database database) throws SQLException {
        try (Connection other = database.connect()) {
            other.unwrap(PGConnection.class).setPrepareThreshold(0);
            other.setAutoCommit(false);
            int first = backend(one);
            boolean changed = false;
            for (int i = 0; i < ATTEMPTS && !changed; i++) {
                changed = backend(other) == first || backend(one) != first;
                other.rollback();
            }
            return changed;
        }
    }

    private static boolean tracksPreparedStatements(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement find = connection.prepareStatement(OWN_NAME);
                Statement cleanup = connection.createStatement()) {
            find.unwrap(PGStatement.class).setPrepareThreshold(1);
            ResultSet row = find.executeQuery();
            String name = row.next() ? row.getString(1) : "";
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

    private static int backend(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            row.next();
            return row.getInt(1);
        }
    }
}
