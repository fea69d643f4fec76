package dev.polyqueue.platform.database;

import dev.polyqueue.engine.database.Outage;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.CoreErrorCode;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.flywaydb.core.internal.exception.FlywayMigrateException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** Brings a database's schema up to date with the versioned scripts on the class path. */
final class Schema {

    private static final Logger log = LoggerFactory.getLogger(Schema.class);
    private static final Duration MIGRATION_TIMEOUT = Duration.ofMinutes(10);
    private static final String MISSING_TABLE = "42P01";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private final String location;
    private final MigrationVersion newest;

    /**
     * @param location the folder of the scripts
     * @param newest the version of the newest script. Given here because looking for it in the server's jar takes a tenth of the
     *     start
     */
    Schema(String location, String newest) {
        this.location = location;
        this.newest = MigrationVersion.fromVersion(newest);
    }

    /** Queries the installed version first, because setting up Flyway takes long and is rarely needed. */
    void bringUpToDate(Database database) {
        if (installed(database).filter(newest::equals).isPresent()) {
            return;
        }
        try (Connection connection = database.connect(Database.APPLICATION_NAME + " migration", MIGRATION_TIMEOUT)) {
            MigrationTransaction.run(
                    connection,
                    MIGRATION_TIMEOUT,
                    dataSource -> Flyway.configure(Schema.class.getClassLoader())
                            .dataSource(dataSource)
                            .locations("classpath:" + location)
                            .loggers("slf4j")
                            .load()
                            .migrate());
            log.info("Migrated the database schema to version {}", newest);
        } catch (FlywayException e) {
            throw describe(e, database, newest);
        } catch (SQLException | DataAccessException | TransactionException e) {
            throw describe(new FlywayException(e), database, newest);
        }
    }

    private static Optional<MigrationVersion> installed(Database database) {
        String sql = "SELECT version FROM flyway_schema_history WHERE success AND version IS NOT NULL"
                + " ORDER BY installed_rank DESC LIMIT 1";
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? Optional.of(MigrationVersion.fromVersion(row.getString(1))) : Optional.empty();
        } catch (SQLException e) {
            if (!MISSING_TABLE.equals(e.getSQLState())) {
                throw describe(e, database);
            }
        }
        checkCreatePermission(database); // checked here because Flyway would retry for ten seconds
        return Optional.empty();
    }

    private static void checkCreatePermission(Database database) {
        String rights = "SELECT current_schema(), coalesce(has_schema_privilege(current_schema(), 'CREATE'), false)";
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(rights)) {
            if (row.next() && !row.getBoolean(2)) {
                String schema = Objects.requireNonNullElse(row.getString(1), "public");
                String user = connection.getMetaData().getUserName();
                throw new DatabaseFailure("The user " + user + " has no permission to create tables in the database "
                        + database.display()
                        + ". Run this as the owner of the database: GRANT USAGE, CREATE ON SCHEMA \""
                        + schema + "\" TO \"" + user + "\".");
            }
        } catch (SQLException e) {
            throw describe(e, database);
        }
    }

    /** Explains in one line why the schema cannot be used and what to do. Flyway's messages are long and refer to its own commands. */
    private static DatabaseFailure describe(FlywayException e, Database database, MigrationVersion wanted) {
        if (e.getErrorCode() == CoreErrorCode.NON_EMPTY_SCHEMA_WITHOUT_SCHEMA_HISTORY_TABLE) {
            return new DatabaseFailure(
                    "The database " + database.display() + " contains tables of another application. "
                            + "Set POLYQUEUE_DATABASE_URL to an empty database that only Polyqueue uses.",
                    e);
        }
        if (e instanceof FlywayValidateException) {
            return new DatabaseFailure(
                    "The tables in the database " + database.display() + " were created by a version of Polyqueue that "
                            + "this one cannot continue from. Start that version again, or use an empty database.",
                    e);
        }
        SQLException sqlFailure = Outage.sql(e);
        if (sqlFailure != null && INSUFFICIENT_PRIVILEGE.equals(sqlFailure.getSQLState())) {
            return describe(sqlFailure, database);
        }
        Outage outage = Outage.of(e);
        if (outage != null) {
            return new DatabaseFailure(outage.explanation(e), e);
        }
        String script = e instanceof FlywayMigrateException failed && failed.getMigration() != null
                ? failed.getMigration().getScript() + ": "
                : "";
        return new DatabaseFailure(
                "Cannot migrate the schema of the database " + database.display() + " to version " + wanted + ": "
                        + script + oneLine(sqlFailure == null ? e : sqlFailure),
                e);
    }

    private static DatabaseFailure describe(SQLException e, Database database) {
        String advice = INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())
                ? ". The tables belong to another user. Set POLYQUEUE_DATABASE_USER to that user, or change the "
                        + "owner of the tables (REASSIGN OWNED BY ... TO ...)."
                : ".";
        return new DatabaseFailure(
                "Cannot read the schema of the database " + database.display() + ": " + oneLine(e) + advice, e);
    }

    private static String oneLine(Throwable failure) {
        return String.valueOf(failure.getMessage())
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.matches("-+"))
                .collect(Collectors.joining(" "));
    }
}
