package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Test;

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
                .hasMessage("The database " + target.jdbcUrl() + " contains tables of another application. "
                        + "Set POLYQUEUE_DATABASE_URL to an empty database that only Polyqueue uses.");
        assertThat(tables(database)).containsExactly("theirs");
    }

    @Test
    void schemasOfIncompatibleVersionsAreRefused() throws SQLException {
        migrate("db/schema-test", target);
        execute("UPDATE flyway_schema_history SET checksum = 1; DELETE FROM flyway_schema_history WHERE version = '2'");
        assertThatThrownBy(() -> migrate("db/schema-test", target))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessage(
                        "The tables in the database " + target.jdbcUrl() + " were created by a version of Polyqueue "
                                + "that this one cannot continue from. Start that version again, or use an empty database.");
    }

    @Test
    void missingDatabasePermissionsAreReportedWithTheGrantToRun() throws SQLException {
        Database guest = guest("schema_guest_1");
        assertThatThrownBy(() -> migrate("db/schema-test", guest))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessage(
                        "The user schema_guest_1 has no permission to create tables in the database " + guest.jdbcUrl()
                                + ". Run this as the owner of the database: GRANT USAGE, CREATE ON SCHEMA \"public\" TO \"schema_guest_1\".");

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

    /** Existing databases would lack what is added to a script that they have run. Write a new one, and add it here. */
    @Test
    void migrationScriptsDoNotChange() throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        try (Stream<Path> scripts = Files.list(Path.of("db/migration"))) {
            for (Path script : scripts.filter(
                            file -> file.getFileName().toString().startsWith("V"))
                    .toList()) {
                CRC32 checksum = new CRC32();
                checksum.update(Files.readAllBytes(script));
                checksums.put(script.getFileName().toString(), "%08x".formatted(checksum.getValue()));
            }
        }
        assertThat(checksums)
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "V1__baseline.sql",
                        "41b9f70e",
                        "V2__test_accounts.sql",
                        "7660044e",
                        "V3__topic_tags_and_dead_letters.sql",
                        "285702f9",
                        "V4__fair_queues.sql",
                        "d0b5ab61",
                        "V5__last_receives.sql",
                        "2ec3cca3",
                        "V6__distribution_column.sql",
                        "351d8b9d",
                        "V7__released_deliveries.sql",
                        "c1b7d232",
                        "V8__sns.sql",
                        "891e9158"));
    }

    @Test
    void messagesFromBeforeTheDistributionColumnGetTheIdOfTheirQueue() throws SQLException {
        FluentConfiguration flyway = flyway("db/migration", target).placeholders(Map.of("citus", "false"));
        flyway.target("5").load().migrate();
        execute("""
                INSERT INTO queue VALUES (7, 'SQS', '', '', 'orders', 'STANDARD', 0, 0, 0, 0, 0, NULL, NULL, 'QUEUE', 'NONE', '{}', '{}',
                                          now(), now(), 3);
                INSERT INTO consumer_group VALUES (1, 7, 'primary', NULL, true, NULL, NULL, '{}', '{}', now(), now());
                INSERT INTO discarded_consumer_group VALUES (2, 8, 0);
                INSERT INTO snapshot VALUES ('', '', 0, 0, '[{"consumer_groups": [{"consumer_group_id": 3, "queue_id": 9}]}]', '[]', 1);
                INSERT INTO delivery (consumer_group_id, visible_at, id, sent_at) SELECT number, 0, 0, 0 FROM generate_series(1, 3) AS number
                """);

        flyway.target("latest").load().migrate();

        assertThat(database.jdbc()
                        .queryForList(
                                "SELECT queue_id FROM delivery WHERE consumer_group_id > 0 ORDER BY consumer_group_id",
                                Long.class))
                .containsExactly(7L, 8L, 9L);
        assertThat(database.jdbc().queryForMap("SELECT * FROM active_consumer_group WHERE queue_id > 0"))
                .isEqualTo(Map.of("queue_id", 7L, "queue_version", 3L, "consumer_group_id", 1));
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
    void aServerWithNothingToMigrateDoesNotWaitForAnotherOne() throws Exception {
        migrate("db/schema-test", target);
        try (Connection frozen = database.connect();
                Statement statement = frozen.createStatement()) {
            statement.execute("SELECT pg_advisory_lock(7814706)");

            assertThat(CompletableFuture.runAsync(() -> migrate("db/schema-test", target)))
                    .succeedsWithin(Duration.ofMinutes(1));
        }
    }

    /** Its only migration has the same version as the baseline. */
    @Test
    @Slow
    void aDatabaseFromBeforeTheBaselineIsRefusedAndLeftUntouched() throws SQLException {
        flyway("db/schema-test", target).target("1").load().migrate();
        List<Map<String, Object>> history = database.jdbc().queryForList("TABLE flyway_schema_history");

        assertThatThrownBy(() -> TestServer.on(database))
                .hasStackTraceContaining("Start that version again, or use an empty database.");

        assertThat(tables(database)).containsExactly("first", "flyway_schema_history");
        assertThat(database.jdbc().queryForList("TABLE flyway_schema_history")).isEqualTo(history);
    }

    @Test
    void theRemedyForAnOldBundledDatabaseIsToDeleteItsDirectory() {
        migrate("db/schema-test", target);
        Path directory = Path.of("polyqueue-data");

        assertThatThrownBy(() -> new SchemaMigration(target, directory)
                        .migrate(flyway("db/migration", target).load()))
                .hasMessageStartingWith("The data in " + directory.toAbsolutePath() + " was created by a version")
                .hasMessageEndingWith("delete that directory, and with it all queues and messages.");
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
}
