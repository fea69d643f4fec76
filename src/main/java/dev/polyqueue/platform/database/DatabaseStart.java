package dev.polyqueue.platform.database;

import dev.polyqueue.platform.database.citus.CitusSetup;
import dev.polyqueue.platform.postgres.Disk;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Starts the bundled database or waits for an external one, in a background thread. The getters block until it accepts
 * connections.
 *
 * <p>Spring destroys this bean after the connection pool that depends on it, so the bundled PostgreSQL stops last.
 */
public final class DatabaseStart implements JdbcConnectionDetails, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DatabaseStart.class);

    private final DatabaseSource source;
    private final List<String> nodes;
    private final CompletableFuture<Database> ready = new CompletableFuture<>();
    private final Thread thread =
            Thread.ofPlatform().name("database-start").daemon().unstarted(this::run);
    private volatile boolean sharesSessions;
    private volatile boolean hasCitus;
    private volatile int version;
    private volatile String installationName = Database.APPLICATION_NAME;

    /** @param nodes the Citus nodes, as hosts with optional ports */
    DatabaseStart(DatabaseSource source, List<String> nodes) {
        this.nodes = nodes;
        this.source = source;
    }

    DatabaseStart start() {
        // The driver sends Java's time zone with every login, and has no setting for another one. PostgreSQL refuses
        // names that it lacks, such as Asia/Calcutta. Logging is already set up, and keeps the local time
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        thread.start();
        return this;
    }

    @Override
    public String getJdbcUrl() {
        return database().jdbcUrl();
    }

    @Override
    public @Nullable String getUsername() {
        return database().user();
    }

    @Override
    public @Nullable String getPassword() {
        return database().password();
    }

    @Override
    public void close() {
        thread.interrupt();
        ready.handle((database, _) -> database).join(); // a database that is still starting must be stopped too
        source.close();
    }

    private void run() {
        try {
            Database database = source.open();
            sharesSessions = ConnectionPooler.sharesSessions(database);
            if (sharesSessions) {
                log.info(
                        "Detected a connection pooler in transaction mode, so the server will poll instead of using LISTEN");
            }
            inspect(database);
            ready.complete(database);
        } catch (Throwable e) { // callers that wait must see any failure
            ready.completeExceptionally(e);
        }
    }

    private void inspect(Database database) {
        try (Connection connection = database.connect()) {
            version = connection.getMetaData().getDatabaseMajorVersion();
            JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            checkEncoding(database, jdbc);
            checkSearchPath(database);
            installationName = SearchPath.of(jdbc).installationName();
            hasCitus = CitusSetup.isInstalled(connection);
            Database.checkNodes(nodes);
            CitusSetup.findMistake(database.display(), connection, nodes, database::connectToNode)
                    .ifPresent(mistake -> {
                        throw new DatabaseSetupException(mistake);
                    });
        } catch (SQLException | DataAccessException e) {
            throw new DatabaseSetupException(
                    "Cannot query the database " + database.display() + ": " + e.getMessage(), e);
        }
    }

    /** Other encodings cannot store every name and tag. SQL_ASCII stores any bytes, but breaks JSON escapes. */
    private static void checkEncoding(Database database, JdbcClient jdbc) {
        String encoding = jdbc.sql("SHOW server_encoding").query(String.class).single();
        if (!encoding.equals("UTF8")) {
            throw new DatabaseSetupException("The database " + database.display() + " has the encoding " + encoding
                    + ", but Polyqueue needs UTF8. Create another database with CREATE DATABASE ... TEMPLATE template0"
                    + " ENCODING 'UTF8' LOCALE 'C', and point POLYQUEUE_DATABASE_URL at it. To keep existing queues,"
                    + " copy them with pg_dump.");
        }
    }

    /** A pooler can be told to ignore the driver's search path. The server would then use someone else's schema. */
    private static void checkSearchPath(Database database) throws SQLException {
        String wanted = database.driverProperty(PGProperty.CURRENT_SCHEMA);
        if (wanted == null) {
            return;
        }
        SearchPath path;
        try (Connection login = database.with(database.settings().loginOnly()).connect()) {
            path = SearchPath.of(JdbcClient.create(new SingleConnectionDataSource(login, true)));
        }
        if (!path.matches(wanted)) {
            throw new DatabaseSetupException("The parameter currentSchema has no effect on the database "
                    + database.display() + ", probably because a connection pooler drops it. Remove it, and run"
                    + " ALTER ROLE ... SET search_path = " + wanted + " instead.");
        }
        if (path.skipped().isPresent()) {
            throw new DatabaseSetupException("The schema " + path.skipped().get() + " does not exist in the database "
                    + database.display() + ", or the user lacks USAGE on it. Create it, or remove it from currentSchema"
                    + " to use " + path.schema() + ".");
        }
    }

    /**
     * Identifies this installation among those in the database's other schemas, as a notification channel and as the
     * default application name. It needs no quotes in SQL.
     */
    public String installationName() {
        database();
        return installationName;
    }

    /** The application name of the connections on which this installation's servers listen for notifications. */
    String listenerName() {
        return installationName() + " listener";
    }

    /**
     * Whether the Citus extension was installed when this server started. If so, the migrations distribute the tables.
     */
    boolean hasCitus() {
        database();
        return hasCitus;
    }

    /** The configured Citus nodes, as hosts with optional ports. */
    List<String> nodes() {
        return nodes;
    }

    /** The disk of the bundled database; empty for an external one. */
    Optional<Disk> disk() {
        database();
        return source.disk();
    }

    /** The major version of PostgreSQL. */
    int version() {
        database();
        return version;
    }

    /**
     * Whether a connection pooler shares sessions among clients, so that no session state may outlive a transaction.
     */
    public boolean sharesSessions() {
        database();
        return sharesSessions;
    }

    /**
     * Opens a connection outside the connection pool, on which the server can listen for notifications.
     *
     * @param timeout how long to wait for the login and for each response
     */
    public Connection connectListener(Duration timeout) throws SQLException {
        Connection connection = database().connect(listenerName(), timeout);
        try {
            connection.setClientInfo("ApplicationName", listenerName()); // even if the URL has another name
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    Database database() {
        try {
            return ready.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
