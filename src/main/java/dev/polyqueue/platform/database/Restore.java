package dev.polyqueue.platform.database;

import static dev.polyqueue.platform.database.SchemaMigration.quoted;

import dev.polyqueue.platform.backup.BackupException;
import dev.polyqueue.platform.backup.BackupReader;
import dev.polyqueue.platform.backup.Manifest;
import dev.polyqueue.platform.database.Catalog.ForeignKey;
import dev.polyqueue.platform.database.Catalog.Table;
import dev.polyqueue.platform.database.citus.CitusSetup;
import dev.polyqueue.platform.settings.Build;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.Configuration;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Creates the tables of a backup's schema version, loads its rows, and runs the remaining migrations. All of that is
 * one transaction, so a failure leaves the database empty.
 */
final class Restore {

    private static final Logger log = LoggerFactory.getLogger(Restore.class);

    private final BackupReader file;
    private final Manifest manifest;
    private final Predicate<String> isOwn = MigratedSchema.ownNames();

    /** @throws BackupException if this build cannot create the backup's schema */
    Restore(BackupReader file) {
        this.file = file;
        this.manifest = file.manifest();
        if (!Format1.isKnownBaseline(manifest.baselineChecksum())) {
            throw new BackupException("The backup has a schema that this build of Polyqueue does not know.");
        }
        MigrationVersion own = Build.current().schemaVersion();
        if (manifest.schemaVersion().compareTo(own) > 0) {
            throw new BackupException("The backup has schema version " + manifest.schemaVersion()
                    + ", but this build of Polyqueue has only version " + own + ". Restore it with a newer release.");
        }
    }

    /** @param place names the database in messages */
    void into(Connection connection, SchemaMigration migration, Configuration flyway, String place)
            throws SQLException {
        boolean citus = CitusSetup.isInstalled(connection);
        MigrationTransaction.run(connection, SchemaMigration.TIMEOUT, citus, transaction -> {
            SchemaMigration.runInitSql(flyway, transaction);
            Catalog catalog = Catalog.of(JdbcClient.create(transaction), flyway);
            SchemaMigration.lock(catalog.jdbc(), catalog.schema()); // a server that starts now waits for the restore
            if (catalog.hasHistory() || !catalog.tables(_ -> true).isEmpty()) {
                throw new BackupException("There already are tables in " + place + ". Restore into an empty database"
                        + " or data directory, before any server has started on it.");
            }
            catalog.jdbc().sql("SET LOCAL statement_timeout = 0").update();

            // Citus distributes the tables only in the second migration, once they are full
            migration.migrate(upTo(flyway, manifest.schemaVersion()), transaction, false);
            Format1.prepareRestore(catalog, manifest.baselineChecksum());
            loadTables(catalog, connection);
            catalog.sequences(isOwn).forEach(name -> setSequence(catalog, name));
            migration.migrate(upTo(flyway, MigrationVersion.LATEST), transaction, citus);
            // The servers of a live backup use another database, so a roll call would wait for them in vain
            catalog.jdbc()
                    .sql("DELETE FROM " + catalog.qualified("running_server"))
                    .update();
        });
    }

    private static Flyway upTo(Configuration flyway, MigrationVersion target) {
        return Flyway.configure(flyway.getClassLoader())
                .configuration(flyway)
                .target(target)
                .load();
    }

    /** Drops the foreign keys meanwhile, so that the order of tables does not matter. That needs no superuser. */
    private void loadTables(Catalog catalog, Connection connection) {
        List<Table> tables = catalog.tables(isOwn);
        List<ForeignKey> keys = catalog.foreignKeys();
        keys.forEach(key -> alter(catalog, key.table(), "DROP CONSTRAINT " + quoted(key.name())));
        tables.forEach(table -> load(catalog, connection, table));
        keys.forEach(
                key -> alter(catalog, key.table(), "ADD CONSTRAINT " + quoted(key.name()) + " " + key.definition()));

        manifest.tables().forEach((name, stored) -> {
            if (stored.rows() > 0 && tables.stream().map(Table::name).noneMatch(name::equals)) {
                log.warn(
                        "Skipped the table {}, which is not one of Polyqueue's",
                        URLEncoder.encode(name, StandardCharsets.UTF_8));
            }
        });
    }

    private void load(Catalog catalog, Connection connection, Table table) {
        Manifest.Table stored = manifest.tables().get(table.name());
        if (stored == null || !table.columns().containsAll(stored.columns())) {
            throw mismatch("table " + table.name());
        }
        alter(catalog, table.name(), "DISABLE TRIGGER USER");
        // The backup has its own copy of the rows that migrations insert. TRUNCATE would also free the pages that the
        // first migration reserves for a full disk
        catalog.jdbc().sql("DELETE FROM " + catalog.qualified(table.name())).update();
        String copy = catalog.copy(table.name(), stored.columns(), "FROM STDIN");
        try (InputStream in = file.table(table.name())) {
            if (connection.unwrap(PGConnection.class).getCopyAPI().copyIn(copy, in) != stored.rows()) {
                throw mismatch("table " + table.name());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw new UncategorizedSQLException("restore", copy, e);
        }
        alter(catalog, table.name(), "ENABLE TRIGGER USER");
        if (stored.rows() > 0) { // the planner does better with no statistics than with those of an empty table
            catalog.jdbc().sql("ANALYZE " + catalog.qualified(table.name())).update();
        }
    }

    private void setSequence(Catalog catalog, String name) {
        Long last = manifest.sequences().get(name);
        if (last == null) {
            throw mismatch("sequence " + name);
        }
        if (last != 0) {
            catalog.jdbc()
                    .sql("SELECT setval(?::regclass, ?)")
                    .params(catalog.qualified(name), last)
                    .query(_ -> {});
        }
    }

    private static void alter(Catalog catalog, String table, String action) {
        catalog.jdbc()
                .sql("ALTER TABLE " + catalog.qualified(table) + " " + action)
                .update();
    }

    private BackupException mismatch(String object) {
        return new BackupException("The backup's " + object + " is missing or does not match schema version "
                + manifest.schemaVersion() + ".");
    }
}
