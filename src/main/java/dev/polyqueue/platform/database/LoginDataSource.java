package dev.polyqueue.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;

/** Opens every connection to the database, for the pools too, so that all have the same settings and failover. */
final class LoginDataSource extends AbstractDriverBasedDataSource {

    private final Database database;

    /** @param properties all driver properties but the credentials */
    LoginDataSource(Database database, Properties properties) {
        this.database = database;
        setUsername(database.user());
        setPassword(database.password());
        setConnectionProperties(properties);
    }

    @Override
    protected Connection getConnectionFromDriver(Properties properties) throws SQLException {
        Properties all = Driver.parseURL(database.jdbcUrl(), properties);
        if (all == null) {
            throw new DatabaseSetupException(database.display() + " is not a valid JDBC URL for PostgreSQL.");
        }
        Connection connection = new Driver().connect(loginUrl(), properties);
        try {
            connection.setNetworkTimeout(Runnable::run, PGProperty.SOCKET_TIMEOUT.getInt(all) * 1000);
            prepareSession(connection, database.settings());
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /**
     * The driver leaves a host that accepts connections and says nothing only after the socket timeout, so that must be
     * short until the login is over. A parameter overrides earlier ones, and the properties.
     */
    private String loginUrl() {
        String url = database.jdbcUrl();
        if (!database.hasSeveralHosts()) {
            return url;
        }
        Duration timeout = database.hostTimeout();
        return url + (url.contains("?") ? "&" : "?") + "connectTimeout=" + timeout.toSeconds() + "&socketTimeout="
                + timeout.toSeconds();
    }

    private static void prepareSession(Connection connection, ConnectionSettings settings) throws SQLException {
        if (settings.schema() != null) {
            connection.setSchema(settings.schema());
        }
        if (settings.initSql() != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(settings.initSql());
            }
        }
    }
}
