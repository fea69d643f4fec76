package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.NextMigration;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.SqsException;

/**
 * Servers of two releases share a database, while clients use both. The newer one is this version with an extra
 * migration. With {@code -Dupgrade.from}, it is this version as it is, and the older one is that jar.
 */
@Order(1)
@Slow
class RollingUpgradeIT {

    private static final int DELETIONS = 100;
    private static final @Nullable String EARLIER_JAR = System.getProperty("upgrade.from");

    /** Whether this version's schema admits the earlier jar. If not, that is stopped before the upgrade. */
    private static final boolean IS_COMPATIBLE = !Boolean.getBoolean("upgrade.incompatible");

    /** Above any real migration. */
    private static final String NEXT_VERSION = "1000";

    private static final String COMPATIBLE = """
            ALTER TABLE queue ADD COLUMN note text;
            ALTER TABLE delivery ADD COLUMN note text;
            ALTER TABLE fifo_delivery ADD COLUMN note text;
            INSERT INTO schema_compatibility VALUES ('%s', '1');
            """.formatted(NEXT_VERSION);

    private static final String INCOMPATIBLE = "UPDATE queue SET retention_ms = retention_ms / 1000";

    private final TestDatabase database = TestPostgres.newDatabase();
    private final Ledger ledger = new Ledger();

    @Test
    @Extended
    void noRequestFailsDuringAnUpgradeWithACompatibleMigrationAndItsRollback() {
        try (ServerProcess old = startOld();
                SqsClient first = Clients.sqs(old.url())) {
            String queueUrl = Clients.createQueue(first, "rolling-upgrade");
            ContinuousLoad load = ContinuousLoad.start(first, queueUrl, ledger);
            awaitDeletions();
            if (!IS_COMPATIBLE) {
                load.close();
                old.stop();
                assertStartsWithAllMessages(queueUrl);
                return;
            }

            try (TestServer upgraded = startNew();
                    SqsClient second = Clients.sqs(upgraded.url())) {
                load = replace(old::stop, load, second, queueUrl);

                try (ServerProcess rolledBack = startOld();
                        SqsClient third = Clients.sqs(rolledBack.url())) {
                    replace(upgraded::close, load, third, queueUrl).close();

                    assertThat(ledger.failures()).isEmpty();
                    ledger.balance(Drain.all(third, queueUrl));
                }
            }
        }
    }

    @Test
    void afterAnIncompatibleMigrationAnOldServerStopsServingAndCannotStart() {
        String mismatch = "has schema version " + NEXT_VERSION + ", but this server needs version ";
        try (Node old = Node.start(database)) {
            SqsQueue queue = old.createQueue(SqsQueue.STANDARD).send("before");

            Flyway.configure()
                    .dataSource(database.url(), database.user(), database.password())
                    .locations("db/migration", NextMigration.location(NEXT_VERSION, INCOMPATIBLE))
                    .placeholders(Map.of("citus", Boolean.toString(PostgresChoice.isCitus())))
                    .load()
                    .migrate();

            await().until(() -> old.admin().readiness().body().contains("schema does not match this server"));
            assertThatThrownBy(() -> queue.send("after"))
                    .isInstanceOfSatisfying(
                            SqsException.class, e -> assertThat(e.statusCode()).isEqualTo(503));
        }

        assertThatThrownBy(() -> TestServer.on(database)).hasStackTraceContaining(mismatch);
    }

    private void assertStartsWithAllMessages(String queueUrl) {
        try (TestServer upgraded = startNew();
                SqsClient sqs = Clients.sqs(upgraded.url())) {
            ledger.balance(Drain.all(sqs, queueUrl));
        }
    }

    private ServerProcess startOld() {
        return EARLIER_JAR == null
                ? ServerProcess.start(database)
                : ServerProcess.start(Path.of(EARLIER_JAR), database);
    }

    private TestServer startNew() {
        String extra = EARLIER_JAR == null ? "," + NextMigration.location(NEXT_VERSION, COMPATIBLE) : "";
        return TestServer.on(
                database, "polyqueue.test-tools=false", "spring.flyway.locations=classpath:db/migration" + extra);
    }

    /** Moves the load to another server, as a load balancer would, and stops the previous one. */
    private ContinuousLoad replace(Runnable stopPrevious, ContinuousLoad load, SqsClient next, String queueUrl) {
        ContinuousLoad moved = ContinuousLoad.start(next, queueUrl, ledger);
        awaitDeletions();
        load.close();
        stopPrevious.run();
        awaitDeletions();
        return moved;
    }

    private void awaitDeletions() {
        int goal = ledger.deletions() + DELETIONS;
        await("deletions").atMost(Duration.ofMinutes(2)).until(() -> ledger.deletions() >= goal);
    }
}
