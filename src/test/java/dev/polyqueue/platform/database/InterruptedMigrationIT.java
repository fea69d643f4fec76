package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.NextMigration;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The migration of the oldest format, when it fails or meets the servers that still use that format. */
class InterruptedMigrationIT {

    private final TestDatabase database = TestPostgres.newDatabase();

    @BeforeEach
    void load() {
        new StoredFormat("format-1").loadInto(database, 9);
    }

    @Test
    void aFailedMigrationChangesNothing() {
        List<Object> before = state();

        assertThatThrownBy(() -> migrate("db/migration", NextMigration.location("1000", "SELECT 1 / 0")))
                .hasMessageContaining("division by zero");

        assertThat(state()).isEqualTo(before);
    }

    @Test
    void aKilledMigrationChangesNothing() {
        List<Object> before = state();
        try (HeldLock lock = new HeldLock(database, "LOCK fifo_message_group IN ACCESS SHARE MODE")) {
            CompletableFuture<?> migration = Background.run(() -> migrate("db/migration"));
            database.jdbc().execute("SELECT pg_terminate_backend(" + lock.awaitWaiter() + ")");
            assertThat(migration).failsWithin(Patience.TIMEOUT);
        }

        assertThat(state()).isEqualTo(before);
        migrate("db/migration");
    }

    @Test
    void aDeadlockWithARunningServerIsRetried() {
        // The migration must be the one that notices, and only after the deadlock has formed
        database.jdbc().execute("ALTER DATABASE " + database.name() + " SET deadlock_timeout = '3s'");
        CompletableFuture<?> migration;
        try (HeldLock server = new HeldLock(database, "LOCK fifo_message_group IN ACCESS SHARE MODE")) {
            server.execute("SET deadlock_timeout = '1h'");
            migration = Background.run(() -> migrate("db/migration"));
            server.awaitWaiter();
            server.execute("LOCK queue IN ACCESS SHARE MODE");
        }

        assertThat(migration).succeedsWithin(Patience.TIMEOUT);
    }

    /** Running servers check the schema version when the first has changed, see {@link DatabaseFence}. */
    @Test
    void oneSmallTableIsRewrittenAndNoMessageTable() {
        String files = "SELECT relname || ' ' || relfilenode FROM pg_class WHERE relkind = 'r'"
                + " AND relnamespace = 'public'::regnamespace";
        List<String> replaced = database.jdbc().queryForList(files, String.class);

        migrate("db/migration");

        replaced.removeAll(database.jdbc().queryForList(files, String.class));
        assertThat(replaced).singleElement().asString().startsWith("cluster ");
    }

    private List<Object> state() {
        return List.of(
                StoredFormat.schemaOf(database).stream().sorted().toList(),
                database.jdbc().queryForList("SELECT version, checksum FROM flyway_schema_history"),
                database.jdbc().queryForList("SELECT attributes::text FROM subscription ORDER BY id"));
    }

    private void migrate(String... locations) {
        new SchemaMigration(new Database(database.url(), database.user(), database.password()), null)
                .migrate(Flyway.configure()
                        .dataSource(database.url(), database.user(), database.password())
                        .locations(locations)
                        .load());
    }
}
