package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.backup.BackupException;
import dev.polyqueue.platform.backup.BackupReader;
import dev.polyqueue.platform.backup.BackupWriter;
import dev.polyqueue.platform.backup.Manifest;
import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.platform.postgres.EmbeddedPostgresException;
import dev.polyqueue.platform.postgres.RunningPostgres;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** Runs one backup or restore on the database that a server with the same settings would use. */
public final class DatabaseCommands implements AutoCloseable {

    @FunctionalInterface
    private interface Command {
        String run() throws IOException, SQLException;
    }

    private final Environment environment;
    private final PolyqueueSettings settings;
    private volatile @Nullable DatabaseStart started;

    /** @throws BackupException if the settings are those of a server that keeps no data */
    public DatabaseCommands(Environment environment) {
        this.environment = environment;
        this.settings = PolyqueueSettings.of(environment);
        if (settings.ephemeral() || settings.throwaway()) {
            throw new BackupException("A server with polyqueue.throwaway or polyqueue.ephemeral keeps no data.");
        }
    }

    /** Writes a new backup file, and returns a line for the user. */
    public String backup(Path file, Progress progress) {
        return explainingFailures(() -> {
            try (BackupWriter writer = new BackupWriter(file, progress)) {
                DatabaseStart start = start(backupSource());
                Database database = start.database();
                String serverName = Objects.requireNonNullElse(
                        database.driverProperty(PGProperty.APPLICATION_NAME), start.installationName());
                Configuration flyway = FlywaySettings.load(environment, start);
                try (Connection connection = database.connect(Database.APPLICATION_NAME, SchemaMigration.TIMEOUT)) {
                    Manifest manifest = new Backup(connection, flyway, place(database)).writeTo(writer, serverName);
                    return String.format(
                            Locale.ROOT,
                            "Backed up %s to %s (%s, schema version %s)",
                            place(database),
                            file,
                            size(Files.size(file)),
                            manifest.schemaVersion());
                }
            }
        });
    }

    /** Uses KB for a small file, which would look empty in MB. */
    static String size(long bytes) {
        return bytes < 1e6
                ? String.format(Locale.ROOT, "%,.1f KB", bytes / 1e3)
                : String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
    }

    /** Restores a backup into an empty database, and returns a line for the user. */
    public String restore(Path file, Progress progress) {
        return explainingFailures(() -> {
            try (BackupReader reader = BackupReader.open(file, progress)) {
                Restore restore = new Restore(reader);
                DatabaseStart start = start(DatabaseInitializer.source(settings, environment));
                Configuration flyway = FlywaySettings.load(environment, start);
                // The tables must belong to the role that migrates them later
                Database database =
                        new MigrationRole(start, environment).database().orElseGet(start::database);
                SchemaMigration migration = new SchemaMigration(start, settings);
                try (Connection connection = database.connect()) {
                    restore.into(connection, migration, flyway, place(database));
                } catch (FlywayException e) {
                    throw new BackupException(migration.explain(e), e);
                }
                return "Restored " + file + " into " + place(database);
            }
        });
    }

    /** Shares the bundled PostgreSQL with a running server, and otherwise starts it. */
    private DatabaseSource backupSource() {
        RunningPostgres running = settings.database().isGiven() ? null : RunningPostgres.find(settings.dataDirectory());
        if (running == null) {
            return DatabaseInitializer.source(settings, environment);
        }
        return () -> {
            Database database =
                    new Database(running.url(), running.user(), running.password(), ConnectionSettings.of(environment));
            try {
                database.connect().close();
                return database;
            } catch (SQLException e) {
                throw new BackupException(
                        "A server is using " + place(database) + ", but its PostgreSQL cannot be reached: "
                                + Outage.reason(e) + ". If the server runs in a container, run the command there.",
                        e);
            }
        };
    }

    private DatabaseStart start(DatabaseSource source) {
        DatabaseStart start = new DatabaseStart(source, List.of()).start();
        started = start;
        return start;
    }

    private String place(Database database) {
        return settings.database().isGiven()
                ? "the database " + database.display()
                : "the data directory " + settings.dataDirectory().toAbsolutePath();
    }

    private static String explainingFailures(Command command) {
        try {
            return command.run();
        } catch (DatabaseSetupException | EmbeddedPostgresException e) {
            throw new BackupException(String.valueOf(e.getMessage()), e);
        } catch (SQLException | DataAccessException | TransactionException e) {
            throw new BackupException("The database failed: " + Outage.reason(e) + ".", e);
        } catch (IOException e) {
            throw fileError(e);
        } catch (UncheckedIOException e) {
            throw fileError(Objects.requireNonNull(e.getCause()));
        }
    }

    private static BackupException fileError(IOException e) {
        return new BackupException("Cannot use the file: " + EmbeddedPostgresException.reason(e) + ".", e);
    }

    /** Stops the bundled PostgreSQL if a command has started it. Another thread may call this to end the command. */
    @Override
    public synchronized void close() {
        DatabaseStart start = started;
        started = null;
        if (start != null) {
            start.close();
        }
    }
}
