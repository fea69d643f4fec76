package dev.polyqueue.platform.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** What a server asks a database about Citus before it uses it. */
final class Citus {

    private Citus() {}

    static boolean isInstalled(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT FROM pg_extension WHERE extname = 'citus'")) {
            return row.next();
        }
    }
}
