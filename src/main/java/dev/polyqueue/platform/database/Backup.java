package dev.polyqueue.platform.database;

import dev.polyqueue.platform.backup.BackupException;
import dev.polyqueue.platform.backup.BackupWriter;
import dev.polyqueue.platform.backup.Manifest;
import dev.polyqueue.platform.database.Catalog.Table;
import dev.polyqueue.platform.database.citus.CitusSetup;
import dev.polyqueue.platform.settings.Build;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.Configuration;
import org.postgresql.PGConnection;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Copies a snapshot of Polyqueue's tables into a backup. It changes nothing, so it works for every schema version. */
final class Backup {

    // None of these takes the snapshot. The application name keeps servers from ending it as a frozen transaction.
    // Without row security, a policy fails the copy instead of hiding rows
    private static final String BEGIN = """
            SET LOCAL application_name = 'polyqueue backup';
            SET LOCAL row_security = off;
            SET LOCAL statement_timeout = 0;
            SET LOCAL lock_timeout = %1$s;
            SET LOCAL idle_in_transaction_session_timeout = %1$s
            """.formatted(SchemaMigration.TIMEOUT.toMillis());

    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;";

    /** With a snapshot, each worker would take its own before it has all the locks. */
    private static final String NO_SNAPSHOT =
            "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;" + MigrationTransaction.ON_ALL_NODES;

    private static final int FIRST_VERSION_WITH_TRANSACTION_TIMEOUT = 17;

    private static final String BASELINE_CHECKSUM = "SELECT checksum FROM %s WHERE version = '1'";

    /** A running server reads the database's clock every second. A pooler keeps a stopped server's sessions, idle. */
    private static final String WAIT_FOR_SERVERS = "SELECT pg_sleep(2)";

    private static final String HAS_SERVERS = """
            SELECT EXISTS (SELECT FROM pg_stat_activity
                           WHERE datname = current_database() AND application_name = ? AND query_start > now()
                             AND pid <> pg_backend_pid())
            """;

    private static final String HAS_UNFINISHED_COMMITS = """
            SELECT bool_or(result <> '0') IS TRUE FROM run_command_on_all_nodes(
              'SELECT count(*) FROM pg_prepared_xacts WHERE database = current_database()')
            """;

    private final Connection connection;
    private final JdbcClient jdbc;
    private final Catalog catalog;
    private final SchemaVersion schemaVersion;
    private final String place;

    /** @param place names the database in messages */
    Backup(Connection connection, Configuration flyway, String place) {
        this.connection = connection;
        this.jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
        this.catalog = Catalog.of(jdbc, flyway);
        this.schemaVersion = new SchemaVersion(Build.current().schemaVersion(), catalog.qualified(catalog.history()));
        this.place = place;
    }

    /** @param serverName the application name of the servers' connections */
    Manifest writeTo(BackupWriter file, String serverName) throws SQLException, IOException {
        if (!catalog.hasHistory()) {
            throw new BackupException("There are no Polyqueue tables in " + place + ". Use the server's settings.");
        }
        List<Table> tables = catalog.tables(ownNames());
        boolean citus = CitusSetup.isInstalled(connection);
        connection.setAutoCommit(false);
        if (citus) {
            requireStoppedServers(serverName);
            connection.rollback();
        }
        begin(tables, citus);

        int checksum = jdbc.sql(BASELINE_CHECKSUM.formatted(schemaVersion.history()))
                .query(Integer.class)
                .optional()
                .filter(Format1::isKnownBaseline)
                .orElseThrow(() -> new BackupException("The tables in " + place + " were created by another"
                        + " application, or by a build of Polyqueue that is too old to restore."));
        MigrationVersion version = schemaVersion.inDatabase(jdbc);
        Map<String, Manifest.Table> copied = new TreeMap<>();
        for (Table table : tables) {
            try (OutputStream out = file.table(table.name())) {
                String copy = catalog.copy(table.name(), table.columns(), "TO STDOUT");
                long rows = connection.unwrap(PGConnection.class).getCopyAPI().copyOut(copy, out);
                copied.put(table.name(), new Manifest.Table(table.columns(), rows));
            }
        }
        // Sequences ignore the snapshot, so by now they are past every ID in it
        Map<String, Long> sequences = new TreeMap<>();
        catalog.sequences(ownNames()).forEach(name -> sequences.put(name, catalog.lastValue(name)));
        Manifest manifest = new Manifest(version, checksum, copied, sequences);
        connection.rollback();
        file.finish(manifest);
        return manifest;
    }

    /** A later release's migrations are unknown here, so whatever their role owns may be Polyqueue's. */
    private Predicate<String> ownNames() {
        Predicate<String> known = MigratedSchema.ownNames();
        boolean isNewer = schemaVersion.inDatabase(jdbc).compareTo(schemaVersion.own()) > 0;
        return isNewer ? known.or(catalog.ownedLikeHistory()::contains) : known;
    }

    /**
     * Locks the tables before it takes the snapshot, in which a table that a migration rewrites later would look empty.
     * Citus has no snapshot across nodes, so there the locks also keep out all writers.
     */
    private void begin(List<Table> tables, boolean citus) throws SQLException {
        boolean hasTransactionTimeout =
                connection.getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION_WITH_TRANSACTION_TIMEOUT;
        jdbc.sql((citus ? NO_SNAPSHOT : SNAPSHOT)
                        + BEGIN
                        + (hasTransactionTimeout ? "; SET LOCAL transaction_timeout = 0" : ""))
                .update();
        for (Table table : tables) {
            jdbc.sql("LOCK TABLE " + catalog.qualified(table.name())
                            + (citus ? " IN SHARE MODE" : " IN ACCESS SHARE MODE"))
                    .update();
        }
        if (!tables.equals(catalog.tables(ownNames()))) {
            throw new BackupException("A migration has just changed the tables. Run the command again.");
        }
        if (citus && jdbc.sql(HAS_UNFINISHED_COMMITS).query(Boolean.class).single()) {
            throw new BackupException("A Citus node is unreachable or has an unfinished two-phase commit, so the backup"
                    + " would not be consistent. Run the command again once Citus has recovered.");
        }
    }

    private void requireStoppedServers(String serverName) {
        jdbc.sql(WAIT_FOR_SERVERS).query(_ -> {});
        if (jdbc.sql(HAS_SERVERS).param(serverName).query(Boolean.class).single()) {
            throw new BackupException("Citus has no snapshot across nodes, so a backup would not be consistent while"
                    + " servers are running. Stop them, or see \"Back up and restore\" in docs/operations/scaling.md.");
        }
    }
}
