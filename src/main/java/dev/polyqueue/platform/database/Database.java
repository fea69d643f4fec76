package dev.polyqueue.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.springframework.util.StringUtils;

/** A database's JDBC URL, credentials and connection settings. */
record Database(
        String jdbcUrl, @Nullable String user, @Nullable String password, ConnectionSettings settings) {

    static final String APPLICATION_NAME = "polyqueue";

    private static final int CONNECT_SECONDS = 5;

    /** Long enough for a database that is very busy. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

    Database(String jdbcUrl, @Nullable String user, @Nullable String password) {
        this(jdbcUrl, user, password, ConnectionSettings.NONE);
    }

    Database with(ConnectionSettings value) {
        return new Database(jdbcUrl, user, password, value);
    }

    Database withProperties(Map<String, String> value) {
        return with(settings.withProperties(value));
    }

    /** Returns the same database without these driver properties, whether the URL or the settings have them. */
    Database without(PGProperty... unwanted) {
        String url = jdbcUrl;
        for (PGProperty property : unwanted) {
            url = url.replaceAll("(?<=[?&])" + property.getName() + "=[^&]*&?", "");
        }
        return new Database(url.replaceFirst("[?&]$", ""), user, password, settings.without(unwanted));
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
        Map<String, String> all = new HashMap<>(settings.properties());
        all.putAll(PasswordFile.driverProperties(path));
        return withProperties(all);
    }

    /** The value that the URL or the settings give to a driver property. */
    @Nullable
    String driverProperty(PGProperty property) {
        Properties inUrl = Driver.parseURL(jdbcUrl, null);
        String additional = settings.properties().get(property.getName());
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
                start + node + jdbcUrl.substring(jdbcUrl.indexOf('/', start.length())), user, password, settings);
    }

    /** Opens a connection outside the connection pool, for the statements at startup. */
    Connection connect() throws SQLException {
        return dataSource().getConnection();
    }

    /** Opens connections like {@link #connect()}. */
    DataSource dataSource() {
        return dataSource(APPLICATION_NAME, STARTUP_TIMEOUT);
    }

    /** Ignores the timeouts among the pool's driver properties, which would not suit the job. */
    private DataSource dataSource(String applicationName, Duration timeout) {
        Database own = with(settings.without(PGProperty.LOGIN_TIMEOUT, PGProperty.SOCKET_TIMEOUT));
        return new LoginDataSource(own, own.driverProperties(applicationName, timeout, timeout));
    }

    Connection connectToNode(String node, Duration timeout) throws SQLException {
        return at(node).connect(APPLICATION_NAME, timeout);
    }

    /** @param timeout how long to wait for the login and for each response */
    Connection connect(String applicationName, Duration timeout) throws SQLException {
        return dataSource(applicationName, timeout).getConnection();
    }

    boolean hasSeveralHosts() {
        return hostCount() > 1;
    }

    private int hostCount() {
        return StringUtils.countOccurrencesOf(String.valueOf(driverProperty(PGProperty.PG_HOST)), ",") + 1;
    }

    /** How long one of several hosts may be silent before a login tries the next one. */
    Duration hostTimeout() {
        int seconds = NumberUtils.toInt(driverProperty(PGProperty.CONNECT_TIMEOUT));
        return Duration.ofSeconds(seconds > 0 ? seconds : CONNECT_SECONDS);
    }

    /** The time that a login spends on silent hosts before it tries the URL's last one. */
    Duration failoverTime() {
        return hostTimeout().multipliedBy(hostCount() - 1L);
    }

    /**
     * Returns the user's driver properties, and defaults that limit every wait. URL parameters override both.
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
        if (hasSeveralHosts()) {
            properties.setProperty("socketFactory", FailoverSocketFactory.class.getName());
            // With less, the driver would have time left to wait for a silent host again, without TLS
            properties.setProperty(
                    "sslResponseTimeout", Long.toString(hostTimeout().toMillis()));
        } else {
            properties.setProperty("socketFactory", LingeringSocketFactory.class.getName());
        }
        properties.putAll(settings.properties());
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
