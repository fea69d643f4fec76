package dev.polyqueue.platform.database;

import static dev.polyqueue.platform.database.CommandSettings.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.backup.BackupException;
import dev.polyqueue.platform.backup.BackupReader;
import dev.polyqueue.platform.backup.Manifest;
import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.mock.env.MockEnvironment;

class DatabaseCommandsIT {

    /** Fits every schema version, because it names only the columns of the first. */
    private static final String ROWS = """
            INSERT INTO queue (id, provider, account, region, name, kind, delay_ms, visibility_timeout_ms, retention_ms,
                receive_wait_ms, maximum_message_size, deduplication_scope, deduplication_ms, bucketing, attributes, tags,
                created_at, modified_at, version)
            VALUES (nextval('queue_number'), 'AWS', '1', 'r', 'orders', 'STANDARD', 0, 1, 2, 3, 4, 'QUEUE', 300000,
                'RECEIVE_STATE', '{}', '{"größe": "a\\tb"}', '2026-01-02T03:04:05.678Z', '2026-01-02T03:04:05Z', 1);
            INSERT INTO consumer_group (consumer_group_id, queue_id, name, enabled, attributes, tags, created_at, modified_at)
            VALUES (nextval('consumer_group_number'), 1, 'primary', true, '{}', '{}', '2026-01-02Z', '2026-01-02Z');
            INSERT INTO delivery (queue_id, consumer_group_id, visible_at, id, sent_at, body)
            SELECT 1, 1, n, n, n, '\\x000aff'::bytea || repeat(md5(n::text), 1000)::bytea FROM generate_series(1, 50) AS n;
            UPDATE change_counter SET changes = 7 WHERE id = 3;
            SELECT setval('queue_number', 41)
            """;

    private static final String TO_FORMAT_1 = """
            ALTER TABLE queue DROP deduplication_ms;
            ALTER TABLE fifo_message_group DROP first_timeout_at;
            CREATE INDEX fifo_message_group_seen ON fifo_message_group (consumer_group_id);
            UPDATE flyway_schema_history SET checksum = 1202202085 WHERE version = '1'
            """;

    private static final String DEFINITIONS = """
            SELECT conname || pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace = current_schema()::regnamespace
            UNION ALL SELECT DISTINCT tgname || tgenabled::text FROM pg_trigger WHERE NOT tgisinternal
            UNION ALL SELECT concat(table_name, column_name, column_default) FROM information_schema.columns
                WHERE table_schema = current_schema()
            UNION ALL SELECT concat(sequencename, last_value) FROM pg_sequences WHERE schemaname = current_schema()
            ORDER BY 1
            """;

    private static TestDatabase source;
    private static Path backup;

    @TempDir
    private Path directory;

    private final StringWriter terminal = new StringWriter();

    @BeforeAll
    static void backUpOnce(@TempDir Path shared) {
        source = filledAtVersion1();
        migrate(source, "latest");
        backup = shared.resolve("shop.backup");
        new DatabaseCommandsIT().backUp(settings(source), backup);
    }

    @Test
    void aRestoreHasTheSameRowsKeysTriggersAndSequences() {
        TestDatabase target = TestPostgres.newDatabase();

        restore(settings(target), backup);

        JdbcTemplate jdbc = target.jdbc();
        assertThat(content(target)).isEqualTo(content(source));
        assertThat(jdbc.queryForObject("SELECT nextval('queue_number')", Long.class))
                .isEqualTo(42);
        assertThat(jdbc.queryForObject("SELECT reltuples FROM pg_class WHERE relname = 'delivery'", Long.class))
                .as("statistics, with the filler rows")
                .isEqualTo(150);
        assertThat(jdbc.queryForObject("SELECT pg_relation_size('discarded_consumer_group')", Long.class))
                .as("the page for a full disk")
                .isPositive();
        assertThat(terminal.toString()).startsWith("\rCopied 1 MB").endsWith(" \r");
    }

    @Test
    @Slow
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanReadABackup() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOldFormatIsBackedUpAsItIsAndMigratedByTheRestore(int format) {
        TestDatabase old = filledAtVersion1();
        if (format == 1) {
            old.jdbc().execute(TO_FORMAT_1);
        }
        List<Map<String, Object>> history = old.jdbc().queryForList("TABLE flyway_schema_history");
        TestDatabase target = TestPostgres.newDatabase();

        assertThat(backUp(settings(old), file())).endsWith("schema version 1)");
        restore(settings(target), file());

        assertThat(old.jdbc().queryForList("TABLE flyway_schema_history")).isEqualTo(history);
        assertThat(content(target)).isEqualTo(content(source));
    }

    @Test
    void aBackupIsOneSnapshot() throws Exception {
        TestDatabase busy = filledAtVersion1();
        StringWriter movingMessages = new StringWriter() {
            @Override
            public void flush() { // called while delivery is being copied, and payload comes later
                busy.jdbc().execute("""
                        WITH moved AS (DELETE FROM delivery WHERE queue_id = 1 RETURNING id, body)
                        INSERT INTO payload (queue_id, id, body) SELECT 1, id, body FROM moved""");
            }
        };
        TestDatabase target = TestPostgres.newDatabase();

        try (DatabaseCommands commands = new DatabaseCommands(settings(busy))) {
            commands.backup(file(), new Progress(new PrintWriter(movingMessages)));
        }
        restore(settings(target), file());

        assertThat(busy.jdbc().queryForList("SELECT id FROM payload")).hasSize(50);
        assertThat(content(target)).isEqualTo(content(source));
    }

    /** The second migration rewrites the table {@code cluster}, which an older snapshot would then see empty. */
    @Test
    @Slow
    void aBackupWaitsForAMigrationAndHasItsResult() throws Exception {
        TestDatabase migrating = filledAtVersion1();
        migrating.jdbc().execute("INSERT INTO cluster VALUES (1, 5, 'secret')");
        try (Connection connection = migrating.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "BEGIN; ALTER TABLE cluster ALTER last_server_number TYPE integer USING last_server_number + 1");
            Future<?> waiting = Background.run(() -> backUp(settings(migrating), file()));
            await().until(migrating::hasLockWaiter);
            statement.execute("COMMIT");
            assertThat(waiting).succeedsWithin(Patience.TIMEOUT);
        }
        TestDatabase target = TestPostgres.newDatabase();

        restore(settings(target), file());

        assertThat(target.jdbc().queryForObject("SELECT last_server_number FROM cluster", Integer.class))
                .isEqualTo(6);
    }

    @Test
    @Slow
    void aServerThatStartsDuringARestoreWaitsForIt() throws Exception {
        TestDatabase target = TestPostgres.newDatabase();
        List<Future<?>> starts = new ArrayList<>();
        StringWriter startingServer = new StringWriter() {
            @Override
            public void flush() {
                starts.add(Background.run(() -> migrate(target, "latest")));
                await().until(target::hasLockWaiter);
            }
        };

        try (DatabaseCommands commands = new DatabaseCommands(settings(target))) {
            commands.restore(backup, new Progress(new PrintWriter(startingServer)));
        }

        assertThat(starts.get(0)).succeedsWithin(Patience.TIMEOUT);
        assertThat(content(target)).isEqualTo(content(source));
    }

    @Test
    @Slow
    void anOrdinaryRoleMovesDataBetweenSchemasAndLeavesOtherObjectsAlone() {
        TestDatabase shared = TestPostgres.newDatabase();
        shared.jdbc().execute("""
                DO $$ BEGIN CREATE ROLE backup_owner LOGIN PASSWORD 'owner'; EXCEPTION WHEN duplicate_object THEN NULL; END $$;
                CREATE TABLE public.queue (theirs int);
                CREATE SCHEMA "First" AUTHORIZATION backup_owner;
                CREATE SCHEMA second AUTHORIZATION backup_owner;
                CREATE SEQUENCE second.theirs
                """);
        TestDatabase first = new TestDatabase("", shared.url() + "?currentSchema=%22First%22", "backup_owner", "owner");
        TestDatabase second = new TestDatabase("", shared.url() + "?currentSchema=second", "backup_owner", "owner");

        restore(settings(first), backup);
        shared.jdbc().execute("CREATE TABLE \"First\".unreadable (x int)");
        first.jdbc().execute("CREATE TABLE \"notes; DROP TABLE queue\" AS SELECT 1 AS x");
        backUp(settings(first), file());
        restore(settings(second), file());

        shared.jdbc().execute("DROP SEQUENCE second.theirs");
        assertThat(content(second)).isEqualTo(content(source));
    }

    @Test
    @Slow
    void theMigrationRoleAndHistoryTableAreUsed() {
        TestDatabase target = TestPostgres.newDatabase();
        target.jdbc().execute("""
                DO $$ BEGIN CREATE ROLE backup_migrator LOGIN PASSWORD 'm'; EXCEPTION WHEN duplicate_object THEN NULL; END $$;
                GRANT CREATE ON SCHEMA public TO backup_migrator
                """);

        restore(
                settings(target)
                        .withProperty("spring.flyway.user", "backup_migrator")
                        .withProperty("spring.flyway.password", "m")
                        .withProperty("spring.flyway.table", "migrations"),
                backup);

        assertThat(target.jdbc()
                        .queryForList(
                                "SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'public'", String.class))
                .containsExactly("backup_migrator");
        assertThat(target.jdbc().queryForList("TABLE migrations")).isNotEmpty();
        assertThat(backUp(settings(target).withProperty("spring.flyway.table", "migrations"), file()))
                .startsWith("Backed up");
    }

    /** Each of these settings makes a server migrate the schema {@code own}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | spring.datasource.hikari.data-source-properties.currentSchema | own
            true  | spring.flyway.default-schema                                  | own
            true  | spring.flyway.init-sqls                                       | SET search_path = own
            true  | spring.flyway.url                                             | {url}?currentSchema=own
            false | spring.datasource.hikari.schema                               | own
            false | spring.datasource.hikari.connection-init-sql                  | SET search_path = own
            """)
    @Slow
    void aRestoreFillsTheSchemaThatAServerWouldMigrate(boolean migrationRole, String setting, String value) {
        TestDatabase target = TestPostgres.newDatabase();
        target.jdbc().execute("CREATE SCHEMA own; CREATE TABLE public.theirs (x int)");
        MockEnvironment settings = settings(target).withProperty(setting, value.replace("{url}", target.url()));
        if (migrationRole) {
            settings.withProperty("spring.flyway.user", target.user())
                    .withProperty("spring.flyway.password", target.password());
        }

        restore(settings, backup);

        assertThat(content(new TestDatabase("", target.url() + "?currentSchema=own", target.user(), target.password())))
                .isEqualTo(content(source));
    }

    @Test
    @Slow
    void initSqlMayReplaceTheCurrentSchemaButDoesNotHideAMisspelledOne() {
        TestDatabase database = TestPostgres.newDatabaseWithTables();
        String currentSchema = "spring.datasource.hikari.data-source-properties.currentSchema";
        MockEnvironment settings = settings(database)
                .withProperty("spring.datasource.hikari.connection-init-sql", "SET search_path = public");

        assertThatThrownBy(() -> backUp(settings.withProperty(currentSchema, "misspelled,public"), file()))
                .hasMessageContaining("The schema misspelled does not exist");

        database.jdbc().execute("CREATE SCHEMA own");
        backUp(settings.withProperty(currentSchema, "own"), file());
        assertThat(file()).isNotEmptyFile();
    }

    @Test
    @Slow
    void aBackupReadsTheSchemaOfTheServersPool() throws IOException {
        TestDatabase database = filledAtVersion1();
        database.jdbc().execute("ALTER SCHEMA public RENAME TO own");

        backUp(settings(database).withProperty("spring.datasource.hikari.schema", "own"), file());

        assertThat(manifest(file()).tables()).containsKey("delivery");
    }

    @Test
    @Slow
    void theRoleThatFlywaysInitSqlSetsOwnsTheTables() {
        TestDatabase target = TestPostgres.newDatabase();
        String owner = newRole(target, "owner").user();
        TestDatabase member = newRole(target, "member");
        target.jdbc().execute("""
                ALTER ROLE %2$s NOINHERIT; GRANT %1$s TO %2$s; CREATE SCHEMA own AUTHORIZATION %1$s
                """.formatted(owner, member.user()));

        restore(
                settings(member)
                        .withProperty("spring.datasource.hikari.data-source-properties.currentSchema", "own")
                        .withProperty("spring.flyway.init-sqls", "SET ROLE " + owner)
                        .withProperty("spring.flyway.enabled", "false"),
                backup);

        assertThat(owners(target, "own")).containsExactly(owner);
    }

    @Test
    @Slow
    void aMigrationRoleWithoutAPasswordHasTheServers() {
        TestDatabase target = TestPostgres.newDatabase();
        String migrator = newRole(target, "migrator").user();
        target.jdbc().execute("GRANT CREATE ON SCHEMA public TO " + migrator);

        restore(settings(newRole(target, "server")).withProperty("spring.flyway.user", migrator), backup);

        assertThat(owners(target, "public")).containsExactly(migrator);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Slow
    void theMigrationRoleDoesNotUseTheServersCredentials(boolean inUrl) throws IOException {
        TestDatabase target = TestPostgres.newDatabase();
        TestDatabase migrator = newRole(target, "migrator");
        target.jdbc().execute("GRANT CREATE ON SCHEMA public TO " + migrator.user());
        String login = target.url() + "?user=" + target.user();
        MockEnvironment settings = new MockEnvironment()
                .withProperty("polyqueue.database.url", inUrl ? login + "&password=" + target.password() : login)
                .withProperty("spring.flyway.user", migrator.user())
                .withProperty("spring.flyway.password", migrator.password());
        if (!inUrl) {
            Path password = Files.writeString(directory.resolve("password"), target.password());
            settings.setProperty("polyqueue.database.password-file", password.toString());
        }

        restore(settings, backup);

        assertThat(owners(target, "public")).containsExactly(migrator.user());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER TABLE delivery ENABLE ROW LEVEL SECURITY | row-level security policy for table "delivery"
            REVOKE ALL ON SEQUENCE queue_number FROM %s    | permission denied for sequence queue_number
            REVOKE ALL ON payload FROM %s                  | permission denied for table payload
            """)
    @Slow
    void aReadingRoleBacksUpEverythingOrNothing(String restriction, String message) throws IOException {
        TestDatabase database = filledAtVersion1();
        migrate(database, "latest");
        TestDatabase reader = newRole(database, "reader");
        database.jdbc().execute("""
                GRANT SELECT ON ALL TABLES IN SCHEMA public TO %1$s; GRANT SELECT ON ALL SEQUENCES IN SCHEMA public TO %1$s
                """.formatted(reader.user()));
        backUp(settings(reader), file());
        assertThat(manifest(file()).tables().get("delivery"))
                .isEqualTo(manifest(backup).tables().get("delivery"));
        assertThat(manifest(file()).sequences()).containsEntry("queue_number", 41L);
        Files.delete(file());

        database.jdbc().execute(restriction.replace("%s", reader.user()));

        assertThatThrownBy(() -> backUp(settings(reader), file()))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining(message);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aBackupHasAllOfPolyqueuesTablesAndSequencesAndNoOthers() throws IOException {
        TestDatabase shared = TestPostgres.newDatabaseWithTables();
        List<String> tables = shared.jdbc().queryForList("""
                SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename !~ '^flyway'
                """, String.class);
        List<String> sequences = shared.jdbc()
                .queryForList("SELECT sequencename FROM pg_sequences WHERE schemaname = 'public'", String.class);
        shared.jdbc().execute("CREATE TABLE salary (id serial); CREATE SEQUENCE queue_num");

        backUp(settings(shared), file());

        assertThat(manifest(file()).tables()).containsOnlyKeys(tables);
        assertThat(manifest(file()).sequences()).containsOnlyKeys(sequences);
    }

    @Test
    void aBackupOfANewerSchemaHasWhatItsMigrationsHaveAdded() throws IOException {
        TestDatabase newer = filledAtVersion1();
        newer.jdbc().execute("""
                INSERT INTO flyway_schema_history VALUES (100, '1000', 'next', 'SQL', 'V1000__next.sql', 1, 'x', now(), 1, true);
                CREATE TABLE added (id serial); CREATE TABLE salary (id serial); ALTER TABLE salary OWNER TO %s
                """.formatted(newRole(newer, "payroll").user()));

        backUp(settings(newer), file());

        assertThat(manifest(file()).tables()).containsKeys("delivery", "added").doesNotContainKey("salary");
        assertThat(manifest(file()).sequences()).containsKey("added_id_seq").doesNotContainKey("salary_id_seq");
    }

    @Test
    void anInvalidFlywaySettingIsExplained() {
        MockEnvironment settings = settings(TestPostgres.newDatabase()).withProperty("spring.flyway.group", "perhaps");

        assertThatThrownBy(() -> restore(settings, backup))
                .isInstanceOf(BackupException.class)
                .hasMessageContainingAll("spring.flyway", "perhaps");
    }

    @Test
    void aRestoreRefusesADatabaseWithTables() {
        Map<String, List<String>> before = content(source);

        assertThatThrownBy(() -> restore(settings(source), backup))
                .hasMessageStartingWith("There already are tables in");

        assertThat(content(source)).isEqualTo(before);
    }

    @Test
    void aTruncatedOrDamagedFileIsRefusedBeforeADatabaseIsCreated() throws IOException {
        byte[] whole = Files.readAllBytes(backup);
        byte[] wrongChecksum = whole.clone();
        // The last mention of an entry is in the archive's directory, 30 bytes after its checksum
        wrongChecksum[new String(whole, StandardCharsets.ISO_8859_1).lastIndexOf("tables/delivery.copy") - 30] ^= 1;
        byte[] wrongRows = whole.clone();
        wrongRows[new String(whole, StandardCharsets.ISO_8859_1).indexOf("tables/delivery.copy") + 500] ^= 1;
        Path data = directory.resolve("data");

        for (byte[] bytes : List.of(new byte[0], Arrays.copyOf(whole, whole.length - 1), wrongChecksum, wrongRows)) {
            Files.write(file(), bytes);
            assertThatThrownBy(() -> restore(bundled(data), file()))
                    .isInstanceOf(BackupException.class)
                    .hasMessageContaining("is truncated or damaged");
        }
        assertThat(data).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schema.version=.*           | schema.version=1000        | Restore it with a newer release
            schema.version=.*           | schema.version=latest      | is truncated or damaged
            schema.baseline-checksum=.* | schema.baseline-checksum=1 | a schema that this build of Polyqueue does not know
            columns.topic=id            | columns.topic=id") FROM PROGRAM 'true' -- | table topic is missing or does not match
            columns.cluster=.*          | ''                         | table cluster is missing or does not match
            columns.delivery=visible_at, | columns.delivery=         | The database failed: row field count
            rows.delivery=.*            | rows.delivery=1            | table delivery is missing or does not match
            sequence.topic_number=.*    | ''                         | sequence topic_number is missing
            """)
    @Slow
    void anEditedBackupIsRefusedAndTheDatabaseStaysEmpty(String line, String replacement, String message)
            throws IOException {
        Files.copy(backup, file());
        try (FileSystem zip = FileSystems.newFileSystem(file())) {
            Path manifest = zip.getPath("polyqueue-backup.properties");
            Files.writeString(manifest, Files.readString(manifest).replaceFirst(line, replacement));
        }
        TestDatabase target = TestPostgres.newDatabase();

        assertThatThrownBy(() -> restore(settings(target), file()))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining(message);

        assertThat(target.jdbc()
                        .queryForList("SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace"))
                .isEmpty();
    }

    @Test
    void aBackupNeverReplacesAFile() throws IOException {
        Files.writeString(file(), "yesterday's");

        assertThatThrownBy(() -> backUp(settings(source), file())).hasMessageContaining("already exists");

        assertThat(file()).hasContent("yesterday's");
    }

    @Test
    void aBackupOfNothingOrOfAnUnknownSchemaIsRefusedAndLeavesNoFile() {
        TestDatabase database = TestPostgres.newDatabase();
        assertThatThrownBy(() -> backUp(settings(database), file()))
                .hasMessageStartingWith("There are no Polyqueue tables");
        migrate(database, "1");
        database.jdbc().execute("UPDATE flyway_schema_history SET checksum = 1");
        assertThatThrownBy(() -> backUp(settings(database), file())).hasMessageContaining("too old to restore");
        assertThatThrownBy(() -> backUp(bundled(directory.resolve("typo")), file()))
                .hasMessageStartingWith("There is no data in");
        assertThatThrownBy(() -> backUp(new MockEnvironment().withProperty("polyqueue.throwaway", "true"), file()))
                .hasMessageContaining("keeps no data");

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theDataOfAnotherMajorVersionIsLeftAlone() throws IOException {
        Path data = directory.resolve("data");
        Files.createDirectories(data.resolve("pg17"));

        assertThatThrownBy(() -> backUp(bundled(data), file())).hasMessageContaining("holds the data of PostgreSQL 17");
        assertThatThrownBy(() -> restore(bundled(data), backup))
                .hasMessageContaining("holds the data of PostgreSQL 17");
    }

    @Test
    @Slow
    void theBundledDatabaseIsStartedForACommandAndStoppedAgain() {
        Path data = DataDirectory.fresh();
        TestDatabase target = TestPostgres.newDatabase();

        restore(bundled(data), backup);
        backUp(bundled(data), file());
        restore(settings(target), file());

        assertThat(content(target)).isEqualTo(content(source));
        assertThatThrownBy(() -> restore(bundled(data), backup)).hasMessageStartingWith("There already are tables in");
    }

    private Path file() {
        return directory.resolve("test.backup");
    }

    private String backUp(MockEnvironment settings, Path file) {
        try (DatabaseCommands commands = new DatabaseCommands(settings);
                Progress progress = new Progress(new PrintWriter(terminal))) {
            return commands.backup(file, progress);
        }
    }

    private void restore(MockEnvironment settings, Path file) {
        try (DatabaseCommands commands = new DatabaseCommands(settings);
                Progress progress = new Progress(new PrintWriter(terminal))) {
            commands.restore(file, progress);
        }
    }

    private Manifest manifest(Path file) throws IOException {
        try (BackupReader reader = BackupReader.open(file, new Progress(new PrintWriter(terminal)))) {
            return reader.manifest();
        }
    }

    /** Roles outlive their database, so an earlier run may have left this one. */
    private static TestDatabase newRole(TestDatabase database, String purpose) {
        String role = database.name() + "_" + purpose;
        database.jdbc().execute("DROP ROLE IF EXISTS %1$s; CREATE ROLE %1$s LOGIN PASSWORD 'secret'".formatted(role));
        return new TestDatabase(database.name(), database.url(), role, "secret");
    }

    private static List<String> owners(TestDatabase database, String schema) {
        return database.jdbc()
                .queryForList("SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = ?", String.class, schema);
    }

    private static MockEnvironment bundled(Path data) {
        return new MockEnvironment().withProperty("polyqueue.data-dir", data.toString());
    }

    private static TestDatabase filledAtVersion1() {
        TestDatabase database = TestPostgres.newDatabase();
        migrate(database, "1");
        database.jdbc().execute(ROWS);
        return database;
    }

    private static void migrate(TestDatabase database, String target) {
        new SchemaMigration(new Database(database.url(), database.user(), database.password()), null)
                .migrate(Flyway.configure()
                        .dataSource(database.url(), database.user(), database.password())
                        .target(target)
                        .load());
    }

    /** A hash of each row, and the schema's definitions. */
    private static Map<String, List<String>> content(TestDatabase database) {
        JdbcTemplate jdbc = database.jdbc();
        Map<String, List<String>> content = new TreeMap<>();
        jdbc.execute((Connection connection) -> {
            JdbcTemplate one = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            for (String table : one.queryForList(
                    "SELECT tablename FROM pg_tables WHERE schemaname = current_schema() AND tablename !~ '^flyway'",
                    String.class)) {
                content.put(
                        table,
                        one.queryForList("SELECT md5(t::text) FROM " + table + " AS t ORDER BY 1", String.class));
            }
            return content.put("definitions", one.queryForList(DEFINITIONS, String.class));
        });
        return content;
    }
}
