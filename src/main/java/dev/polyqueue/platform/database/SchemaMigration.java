package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.database.citus.CitusSetup;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.flywaydb.core.api.output.MigrateResult;
import org.flywaydb.core.internal.exception.FlywayMigrateException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/**
 * Runs Flyway in a way that works for servers starting at the same time and through a connection pooler. Failures are
 * explained in one line.
 */
@Component
class SchemaMigration implements FlywayMigrationStrategy {

    private static final Logger log = LoggerFactory.getLogger(SchemaMigration.class);

    static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String DEADLOCK = "40P01";
    private static final int MAX_ATTEMPTS = 10;
    private static final int LOCK_KEY = 7_814_706;

    /** The errors for a table or other object whose name is taken. */
    private static final Set<String> DUPLICATE_NAME = Set.of("42P07", "42710");

    private static final String USE_OWN_SCHEMA =
            "Set POLYQUEUE_DATABASE_URL to an empty database, or create a schema and add ?currentSchema=name to it.";

    /** Serializes the migrations of servers that start at the same time on the same schema. */
    private static final String LOCK = "SELECT pg_advisory_xact_lock(" + LOCK_KEY + ", hashtext(?))";

    /**
     * Detects a restored dump of a Citus cluster: its tables are ordinary ones, although Flyway's history says that
     * they were distributed.
     */
    private static final String IS_RESTORED_DUMP = """
            SELECT to_regclass('coordinator_write') IS NOT NULL
              AND NOT EXISTS (SELECT 1 FROM pg_dist_partition WHERE logicalrelid = to_regclass('coordinator_write'))
            """;

    /** Also finds a schema whose name differs only in case, because unquoted names are folded to lower case. */
    private static final String SCHEMA_PERMISSION = """
            SELECT nspname AS schema,
              has_schema_privilege(oid, 'USAGE') AND has_schema_privilege(oid, 'CREATE') AS allowed
            FROM pg_namespace WHERE lower(nspname) = lower(:schema) ORDER BY nspname <> :schema LIMIT 1
            """;

    /** Lists a few tables, apart from Flyway's history and those that belong to an extension. */
    private static final String TABLES = """
            SELECT relname FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = :schema AND relkind IN ('r', 'p') AND relname <> :history AND NOT EXISTS (
              SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
            ORDER BY relname LIMIT 3
            """;

    private record SchemaPermission(String schema, boolean allowed) {}

    private final String database;
    private final @Nullable Path bundledData;
    private volatile @Nullable SchemaVersion version;

    @Autowired
    SchemaMigration(DatabaseStart start, PolyqueueSettings settings) {
        this(start.database(), settings.database().isGiven() ? null : settings.dataDirectory());
    }

    /** @param bundledData the data directory if the database is the bundled one */
    SchemaMigration(Database database, @Nullable Path bundledData) {
        this.database = database.display();
        this.bundledData = bundledData;
    }

    /** @throws DatabaseSetupException if the schema cannot be used; the database is then left as it was */
    @Override
    public void migrate(Flyway flyway) {
        DataSource dataSource = flyway.getConfiguration().getDataSource();
        // Flyway needs a connection without the short deadlines of requests
        HikariDataSource pool = DataSourceUnwrapper.unwrap(dataSource, HikariDataSource.class);
        try (Connection connection = (pool == null ? dataSource : pool).getConnection()) {
            boolean citus = CitusSetup.isInstalled(connection);
            for (int attempt = 1; ; attempt++) {
                try {
                    MigrationTransaction.run(connection, TIMEOUT, citus, joined -> migrate(flyway, joined, citus));
                    break;
                } catch (FlywayException failure) {
                    // Running servers lock the tables in any order
                    SQLException sql = Outage.sql(failure);
                    if (sql == null || !DEADLOCK.equals(sql.getSQLState()) || attempt == MAX_ATTEMPTS) {
                        throw failure;
                    }
                }
            }
        } catch (FlywayException | SQLException | DataAccessException | TransactionException e) {
            throw new DatabaseSetupException(explain(e), e);
        }
        if (pool != null) {
            pool.getHikariPoolMXBean()
                    .softEvictConnections(); // the migration has reset the session's search path and role
        }
    }

    /** Migrates within a {@link MigrationTransaction}. */
    void migrate(Flyway configured, DataSource transaction, boolean citus) {
        Configuration configuration = configured.getConfiguration();
        JdbcClient jdbc = JdbcClient.create(transaction);
        runInitSql(configuration, transaction);
        SearchPath path = SearchPath.of(jdbc);
        String flywaySchema = flywaySchema(configuration);
        String schema = flywaySchema == null ? path.schema() : flywaySchema;
        if (flywaySchema == null && path.current() == null) {
            checkCreatePermission(jdbc, schema);
        }
        FluentConfiguration adapted = adapt(configuration, transaction, citus);
        if (!configuration.isBaselineOnMigrate()) {
            // Otherwise Flyway refuses a schema that contains anything at all, such as a hosting provider's function
            adapted.baselineOnMigrate(true).baselineVersion("0");
        }
        Flyway flyway = adapted.load();
        SchemaVersion own = SchemaVersion.of(flyway, quoted(schema) + "." + quoted(configuration.getTable()));
        version = own;
        if (isNewerButCompatible(own, adapted, jdbc)) {
            return;
        }
        if (citus && jdbc.sql(IS_RESTORED_DUMP).query(Boolean.class).single()) {
            lock(jdbc, schema);
            jdbc.sql("DELETE FROM " + configuration.getTable() + " WHERE script = 'R__distribute.sql'")
                    .update();
        }
        // With nothing to migrate, take no lock, so that this server cannot block others if it freezes now
        if (flyway.validateWithResult().validationSuccessful) {
            return;
        }
        if (flywaySchema == null) {
            checkCreatePermission(jdbc, schema);
        }
        lock(jdbc, schema);
        if (isNewerButCompatible(own, adapted, jdbc)) { // a newer server may have had the lock first
            return;
        }
        if (flyway.info().applied().length > 0) {
            Format1.adopt(jdbc, own.history());
        } else if (!configuration.isBaselineOnMigrate()) {
            checkNoTables(jdbc, schema, configuration.getTable());
        }
        MigrateResult result = flyway.migrate();
        if (result.targetSchemaVersion != null) {
            log.info("Migrated the database schema to version {}", result.targetSchemaVersion);
        } else if (result.migrationsExecuted > 0 && citus) {
            log.info("Distributed the tables with Citus");
        }
    }

    /** Gives the transaction the role and search path that the migrations will have. Any Flyway command does that. */
    static void runInitSql(Configuration configuration, DataSource transaction) {
        if (configuration.getInitSql() != null) {
            adapt(configuration, transaction, false).load().info();
        }
    }

    private static FluentConfiguration adapt(Configuration configuration, DataSource transaction, boolean citus) {
        Map<String, String> placeholders = new HashMap<>(configuration.getPlaceholders());
        placeholders.put("citus", Boolean.toString(citus));
        return Flyway.configure(configuration.getClassLoader())
                .configuration(configuration)
                .dataSource(transaction)
                .placeholders(placeholders);
    }

    /** Keeps others from migrating the schema until the transaction ends. */
    static void lock(JdbcClient jdbc, String schema) {
        jdbc.sql(LOCK).param(schema).query(_ -> {});
    }

    /**
     * Whether a later release has migrated the schema, and declared that this one can still use it. Nothing may be
     * migrated then, because this server's repeatable migrations would replace the newer ones.
     *
     * @throws DatabaseSetupException if the schema is newer without such a declaration
     */
    private boolean isNewerButCompatible(SchemaVersion own, Configuration configuration, JdbcClient jdbc) {
        MigrationVersion schema = own.inDatabase(jdbc);
        if (schema.compareTo(own.own()) <= 0) {
            return false;
        }
        Flyway.configure(configuration.getClassLoader())
                .configuration(configuration)
                .ignoreMigrationPatterns("*:future", "repeatable:*")
                .load()
                .validate();
        if (!own.isUsable(jdbc)) {
            String place =
                    bundledData == null ? "The database " + database : "The data in " + bundledData.toAbsolutePath();
            throw new DatabaseSetupException(
                    place + " " + own.mismatch(schema)
                            + ". A newer release of Polyqueue has migrated it. Run that release, or restore a backup from before the upgrade.");
        }
        log.info("Using schema version {}, which is compatible with this server's version {}", schema, own.own());
        return true;
    }

    /** This server's schema version; null if Flyway has not run. */
    @Nullable
    SchemaVersion version() {
        return version;
    }

    /** The schema in Flyway's own settings, which Flyway creates if it is missing. */
    static @Nullable String flywaySchema(Configuration configuration) {
        return configuration.getDefaultSchema() == null && configuration.getSchemas().length > 0
                ? configuration.getSchemas()[0]
                : configuration.getDefaultSchema();
    }

    /** Fails at once with advice. Flyway would retry for ten seconds, and then not say what to do. */
    private void checkCreatePermission(JdbcClient jdbc, String schema) {
        String role = jdbc.sql("SELECT current_user").query(String.class).single();
        String missing = "The schema " + quoted(schema) + " does not exist in the database " + database;
        SchemaPermission found = jdbc.sql(SCHEMA_PERMISSION)
                .param("schema", schema)
                .query(SchemaPermission.class)
                .optional()
                .orElseThrow(
                        () -> new DatabaseSetupException(missing + ". Run this as the database's owner: CREATE SCHEMA "
                                + quoted(schema) + " AUTHORIZATION " + quoted(role) + "."));
        if (!found.schema().equals(schema)) {
            throw new DatabaseSetupException(missing + ", but " + quoted(found.schema())
                    + " does. To use it, write its name in quotes: currentSchema="
                    + URLEncoder.encode(quoted(found.schema()), StandardCharsets.UTF_8)
                            .replace("+", "%20") + ".");
        }
        if (!found.allowed()) {
            throw new DatabaseSetupException(
                    "The user " + role + " does not have permission to create tables in the database " + database
                            + ". Run this as the database's owner: GRANT USAGE, CREATE ON SCHEMA " + quoted(schema)
                            + " TO " + quoted(role) + ".");
        }
    }

    /** Tables suggest a mistake in the URL. Functions, types, views and extensions are common in new databases. */
    private void checkNoTables(JdbcClient jdbc, String schema, String history) {
        List<String> tables = jdbc.sql(TABLES)
                .param("schema", schema)
                .param("history", history)
                .query((row, _) -> row.getString("relname"))
                .list();
        if (!tables.isEmpty()) {
            throw new DatabaseSetupException("The schema " + quoted(schema) + " of the database " + database
                    + " contains another application's tables, such as " + String.join(", ", tables) + ". "
                    + USE_OWN_SCHEMA);
        }
    }

    static String quoted(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    /** Says why the schema cannot be used and what to do. Flyway's messages are long and refer to its own commands. */
    String explain(Exception failure) {
        if (failure instanceof FlywayValidateException) {
            String cannotContinue =
                    " created by a build of Polyqueue that is too old to migrate. Run that build instead, or ";
            return bundledData == null
                    ? "The tables in the database " + database + " were" + cannotContinue + "use an empty database."
                            + " If they belong to another application that uses Flyway, create a schema and add"
                            + " ?currentSchema=name to the URL."
                    : "The data in " + bundledData.toAbsolutePath() + " was" + cannotContinue
                            + "set POLYQUEUE_DATA_DIR to an empty directory.";
        }
        SQLException sql = Outage.sql(failure);
        if (sql != null && INSUFFICIENT_PRIVILEGE.equals(sql.getSQLState())) {
            return "Cannot read the schema of the database " + database + ": " + oneLine(sql)
                    + ". The tables belong to another user. Set POLYQUEUE_DATABASE_USER to that user, or change the "
                    + "owner of the tables (REASSIGN OWNED BY ... TO ...).";
        }
        if (sql != null && DUPLICATE_NAME.contains(String.valueOf(sql.getSQLState()))) {
            return "A name that Polyqueue needs is taken in the database " + database + ": " + Outage.reason(sql) + ". "
                    + USE_OWN_SCHEMA;
        }
        Outage outage = Outage.of(failure);
        if (outage != null) {
            return outage.explanation(failure);
        }
        String script = failure instanceof FlywayMigrateException failed && failed.getMigration() != null
                ? failed.getMigration().getScript() + ": "
                : "";
        return "Cannot migrate the schema of the database " + database + ": " + script
                + oneLine(sql == null ? failure : sql);
    }

    private static String oneLine(Throwable failure) {
        return String.valueOf(failure.getMessage())
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.matches("-+"))
                .collect(Collectors.joining(" "));
    }
}
