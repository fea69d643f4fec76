package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.NextMigration;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

class SchemaIT {

    private final TestDatabase database = TestPostgres.newDatabase();
    private final Database target = new Database(database.url(), database.user(), database.password());

    @Test
    void migrationScriptsRunInOrder() throws SQLException {
        migrate("db/schema-test", target);
        assertThat(tables(database)).containsExactly("first", "flyway_schema_history", "second");
    }

    @Test
    void theErrorNamesTheMigrationScriptThatFailed() {
        assertThatThrownBy(() -> migrate("db/schema-test-broken", target))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("V1__broken.sql")
                .hasMessageContaining("TABEL")
                .satisfies(failure -> assertThat(failure.getMessage().lines()).hasSize(1));
    }

    @Test
    void databasesWithTablesOfOtherApplicationsAreRefused() throws SQLException {
        execute("CREATE TABLE theirs (x int)");
        assertThatThrownBy(() -> migrate("db/schema-test", target))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContainingAll("contains another application's tables, such as theirs.", "?currentSchema=");
        assertThat(tables(database)).containsExactly("theirs");
    }

    /** Extensions such as PostGIS bring tables of their own. */
    @Test
    void extensionsAndObjectsOtherThanTablesAreTolerated() throws SQLException {
        execute("""
                CREATE TYPE mood AS ENUM ('good');
                CREATE SEQUENCE counter;
                CREATE VIEW overview AS SELECT 1;
                CREATE TABLE of_extension (x int);
                ALTER EXTENSION plpgsql ADD TABLE of_extension
                """);
        migrate("db/schema-test", target);
        migrate("db/schema-test", target);
        assertThat(tables(database)).containsExactly("first", "flyway_schema_history", "of_extension", "second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE VIEW second AS SELECT 1", "CREATE TYPE second AS ENUM ('good')"})
    void aNameThatIsTakenIsReportedAndNothingIsCreated(String theirs) throws SQLException {
        execute(theirs);
        assertThatThrownBy(() -> migrate("db/schema-test", target))
                .hasMessageContainingAll("\"second\" already exists", "?currentSchema=");
        assertThat(tables(database)).isEmpty();
    }

    @Test
    void aSchemaThatCannotBeUsedIsReportedWithARemedy() throws SQLException {
        execute("CREATE SCHEMA closed; CREATE SCHEMA \"Mixed\"");
        Database guest = guest("schema_guest_3");
        Map.of(
                        "missing", "CREATE SCHEMA \"missing\" AUTHORIZATION \"schema_guest_3\"",
                        "Mixed", "currentSchema=%22Mixed%22",
                        "closed", "GRANT USAGE, CREATE ON SCHEMA \"closed\" TO")
                .forEach((schema, cure) -> assertThatThrownBy(() -> migrate("db/schema-test", in(schema, guest)))
                        .isInstanceOf(DatabaseSetupException.class)
                        .hasMessageContaining(cure));
    }

    private static Database in(String schema, Database database) {
        return new Database(database.jdbcUrl() + "?currentSchema=" + schema, database.user(), database.password());
    }

    @Test
    void schemasOfIncompatibleVersionsAreRefused() throws SQLException {
        migrate("db/schema-test", target);
        execute("UPDATE flyway_schema_history SET checksum = 1; DELETE FROM flyway_schema_history WHERE version = '2'");
        assertThatThrownBy(() -> migrate("db/schema-test", target))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageStartingWith(
                        "The tables in the database " + target.jdbcUrl()
                                + " were created by a build of Polyqueue that is too old to migrate. Run that build instead, or use an empty database.");
    }

    @Test
    void missingDatabasePermissionsAreReportedWithTheGrantToRun() throws SQLException {
        Database guest = guest("schema_guest_1");
        assertThatThrownBy(() -> migrate("db/schema-test", guest))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessage(
                        "The user schema_guest_1 does not have permission to create tables in the database "
                                + guest.jdbcUrl()
                                + ". Run this as the database's owner: GRANT USAGE, CREATE ON SCHEMA \"public\" TO \"schema_guest_1\".");

        execute("GRANT USAGE, CREATE ON SCHEMA public TO schema_guest_1");
        migrate("db/schema-test", guest);
        assertThat(tables(database)).contains("first");
    }

    @Test
    void tablesThatBelongToAnotherUserAreReported() throws SQLException {
        migrate("db/schema-test", target);
        Database guest = guest("schema_guest_2");
        assertThatThrownBy(() -> migrate("db/schema-test", guest))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("permission denied")
                .hasMessageContaining("belong to another user")
                .hasMessageNotContaining("Exception");
    }

    /** Creates the user unless an earlier test run has: roles belong to the server, not to the database. */
    private Database guest(String name) throws SQLException {
        execute("DO $$ BEGIN IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '" + name + "') THEN CREATE ROLE "
                + name + " LOGIN PASSWORD 'guest'; END IF; END $$");
        return new Database(database.url(), name, "guest");
    }

    @Test
    void theServerCreatesItsTablesWhenItStarts() throws SQLException {
        assertThat(tables(TestServer.shared().database()))
                .contains("flyway_schema_history")
                .hasSizeGreaterThan(1);
    }

    @Test
    void serversThatStartTogetherTakeTurns() throws SQLException {
        Executor threads = task -> new Thread(task).start();
        Stream.generate(() -> CompletableFuture.runAsync(() -> migrate("db/schema-test", target), threads))
                .limit(3)
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(tables(database)).containsExactly("first", "flyway_schema_history", "second");
    }

    @Test
    void aServerWaitsForAnotherOneOnlyIfItMustMigrateTheSameSchema() throws Exception {
        migrate("db/schema-test", target);
        execute("CREATE SCHEMA other");
        try (Connection frozen = database.connect();
                Statement statement = frozen.createStatement()) {
            statement.execute("SELECT pg_advisory_lock(7814706, hashtext('public'))");

            assertThat(Background.run(() -> migrate("db/schema-test", target))).succeedsWithin(Patience.TIMEOUT);
            assertThat(Background.run(() -> migrate("db/schema-test", in("other", target))))
                    .succeedsWithin(Patience.TIMEOUT);
        }
    }

    /** Such a database has a different first migration, and later ones that no longer exist. */
    @Test
    @Slow
    void aDatabaseFromBeforeTheBaselineIsRefusedAndLeftUntouched() throws SQLException {
        migrate("db/schema-test", target);
        execute("INSERT INTO first DEFAULT VALUES");
        List<Map<String, Object>> history = database.jdbc().queryForList("TABLE flyway_schema_history");

        assertThatThrownBy(() -> TestServer.on(database))
                .hasStackTraceContaining("Run that build instead, or use an empty database.");

        assertThat(tables(database)).containsExactly("first", "flyway_schema_history", "second");
        assertThat(database.jdbc().queryForList("TABLE first")).hasSize(1);
        assertThat(database.jdbc().queryForList("TABLE flyway_schema_history")).isEqualTo(history);
    }

    @Test
    void theRemedyForAnOldBundledDatabaseDeletesNothing() {
        migrate("db/schema-test", target);
        Path directory = Path.of("polyqueue-data");

        assertThatThrownBy(() -> new SchemaMigration(target, directory)
                        .migrate(flyway("db/migration", target).load()))
                .hasMessageStartingWith("The data in " + directory.toAbsolutePath()
                        + " was created by a build of Polyqueue that is too old")
                .hasMessageEndingWith("set POLYQUEUE_DATA_DIR to an empty directory.");
    }

    private static void migrate(String location, Database database) {
        new SchemaMigration(database, null).migrate(flyway(location, database).load());
    }

    private static FluentConfiguration flyway(String location, Database database) {
        return Flyway.configure()
                .dataSource(database.jdbcUrl(), database.user(), database.password())
                .locations(location);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> tables(TestDatabase database) throws SQLException {
        String sql = "SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY tablename";
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> names = new ArrayList<>();
            while (rows.next()) {
                names.add(rows.getString(1));
            }
            return names;
        }
    }

    @Test
    void aNewerSchemaIsRefusedAndNothingChanges() {
        migrateToVersion1000("ALTER TABLE queue ADD COLUMN note text");
        List<Map<String, Object>> history = database.jdbc().queryForList("TABLE flyway_schema_history");

        assertThatThrownBy(() -> migrate("db/migration", target))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("has schema version 1000, but this server needs version ");
        assertThat(database.jdbc().queryForList("TABLE flyway_schema_history")).isEqualTo(history);
    }

    @Test
    void aNewerSchemaIsUsedOnlyIfItsMigrationAdmitsThisVersion() {
        migrateToVersion1000("INSERT INTO schema_compatibility VALUES ('1000', '1')");
        JdbcTemplate jdbc = database.jdbc();
        jdbc.update("UPDATE flyway_schema_history SET checksum = 1 WHERE version IS NULL"); // a newer repeatable script
        List<Map<String, Object>> history = jdbc.queryForList("TABLE flyway_schema_history");

        migrate("db/migration", target);
        assertThat(jdbc.queryForList("TABLE flyway_schema_history")).isEqualTo(history);

        jdbc.update("UPDATE flyway_schema_history SET version = '10000' WHERE version = '1000'");
        assertThatThrownBy(() -> migrate("db/migration", target)).hasMessageContaining("has schema version 10000");
        jdbc.update("INSERT INTO schema_compatibility VALUES ('10000', '1000')");
        assertThatThrownBy(() -> migrate("db/migration", target)).hasMessageContaining("has schema version 10000");
    }

    @Test
    void aCompatibleMigrationDoesNotHideAnIncompatibleOneBeforeIt() {
        new SchemaMigration(target, null)
                .migrate(flyway("db/migration", target)
                        .locations(
                                "db/migration",
                                NextMigration.location("1000", "ALTER TABLE queue DROP COLUMN delay_ms"),
                                NextMigration.location("1001", "INSERT INTO schema_compatibility VALUES ('1001', '1')"))
                        .load());

        assertThatThrownBy(() -> migrate("db/migration", target)).hasMessageContaining("has schema version 1001");
    }

    private void migrateToVersion1000(String script) {
        new SchemaMigration(target, null)
                .migrate(flyway("db/migration", target)
                        .locations("db/migration", NextMigration.location("1000", script))
                        .load());
    }

    /** The server would not wait for the restore of a table that it does not recognize. */
    @Test
    void theReloaderRecognizesEveryTable() throws SQLException {
        assertThat(tables(TestPostgres.newDatabaseWithTables()))
                .filteredOn(MigratedSchema.ownNames().negate())
                .containsExactly("flyway_schema_history");
    }
}
