package dev.polyqueue.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.springframework.util.StringUtils;

/**
 * A database's JDBC URL and credentials.
 *
 * @param properties additional driver properties, such as {@code sslmode}
 */
record Database(
        String jdbcUrl, @Nullable String user, @Nullable String password, Map<String, String> properties) {

    static final String APPLICATION_NAME = "polyqueue";

    private static final int CONNECT_SECONDS = 5;

    /** Long enough for a database that is very busy. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

    Database(String jdbcUrl, @Nullable String user, @Nullable String password) {
        this(jdbcUrl, user, password, Map.of());
    }

    Database withProperties(Map<String, String> value) {
        return new Database(jdbcUrl, user, password, Map.copyOf(value));
    }

    /**
     * Returns the same database with a password that is read from a file for each connection.
     *
     * @throws DatabaseSetupException if the file holds no password, or there is another source for it
     */
    Database withPasswordFile(String path) {
        if (password != null
                || jdbcUrl.matches(".*[?&]password=.*")
                || StringUtils.hasText(driverProperty(PGProperty.AUTHENTICATION_PLUGIN_CLASS_NAME))) {
            throw new DatabaseSetupException("POLYQUEUE_DATABASE_PASSWORD_FILE is set, but POLYQUEUE_DATABASE_PASSWORD"
                    + " or POLYQUEUE_DATABASE_URL also supplies a password. Remove one of them.");
        }
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(PasswordFile.driverProperties(path));
        return withProperties(all);
    }

    /** The value that the URL or the additional properties give to a driver property. */
    @Nullable
    String driverProperty(PGProperty property) {
        Properties inUrl = Driver.parseURL(jdbcUrl, null);
        String additional = properties.get(property.getName());
        return inUrl == null ? additional : inUrl.getProperty(property.getName(), additional);
    }

    /** @throws DatabaseSetupException if an entry is not a host with an optional port */
    static void checkNodes(List<String> nodes) {
        for (String node : nodes) {
            if (!DatabaseUrl.isAddress(node)) {
                // The entry is not quoted, because it may contain credentials, or a fragment of them split at a comma
                throw new DatabaseSetupException("POLYQUEUE_DATABASE_NODES must list hosts with optional ports, such as"
                        + " worker-1:5432,worker-2:5432, but entry " + (nodes.indexOf(node) + 1) + " is invalid.");
            }
        }
    }

    /** Returns the same database and credentials on a node that has passed {@link #checkNodes}. */
    Database at(String node) {
        String start = DatabaseUrl.JDBC + "//";
        return new Database(
                start + node + jdbcUrl.substring(jdbcUrl.indexOf('/', start.length())), user, password, properties);
    }

    /** Opens a connection outside the connection pool, for the statements at startup. */
    Connection connect() throws SQLException {
        return connect(APPLICATION_NAME, STARTUP_TIMEOUT);
    }

    Connection connectToNode(String node, Duration timeout) throws SQLException {
        return at(node).connect(APPLICATION_NAME, timeout);
    }

    /** @param timeout how long to wait for the login and for each response */
    Connection connect(String applicationName, Duration timeout) throws SQLException {
        Properties all = driverProperties(applicationName, timeout, timeout);
        properties.forEach(all::putIfAbsent);
        if (user != null) {
            all.setProperty("user", user);
        }
        if (password != null) {
            all.setProperty("password", password);
        }
        Connection connection = new Driver().connect(jdbcUrl, all);
        if (connection == null) {
            throw new DatabaseSetupException("POLYQUEUE_DATABASE_URL is not a valid PostgreSQL URL: " + display());
        }
        return connection;
    }

    /** The longest that a connection can spend on silent hosts before it tries the URL's last one. */
    Duration failoverTime() {
        int hosts = StringUtils.countOccurrencesOf(String.valueOf(driverProperty(PGProperty.PG_HOST)), ",") + 1;
        int perHost = NumberUtils.toInt(driverProperty(PGProperty.CONNECT_TIMEOUT));
        return Duration.ofSeconds(Math.max(CONNECT_SECONDS, perHost)).multipliedBy(hosts - 1L);
    }

    /**
     * Returns driver properties that put a timeout on every wait. URL parameters override them.
     *
     * @param loginTimeout for the host that answers
     */
    Properties driverProperties(String applicationName, Duration loginTimeout, Duration socketTimeout) {
        Properties properties = new Properties();
        properties.setProperty("ApplicationName", applicationName);
        properties.setProperty("connectTimeout", Integer.toString(CONNECT_SECONDS));
        properties.setProperty(
                "loginTimeout", Long.toString(loginTimeout.plus(failoverTime()).toSeconds()));
        properties.setProperty("socketTimeout", Long.toString(socketTimeout.toSeconds()));
        properties.setProperty("socketFactory", LingeringSocketFactory.class.getName());
        return properties;
    }

    /** The URL without passwords, safe to log. */
    String display() {
        return DatabaseUrl.withoutSecrets(jdbcUrl);
    }

    @Override
    public String toString() {
        return display();
    }
}
