package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.database.citus.CitusRepository;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The database settings and statements that {@code docs/operations/reliability.md} relies on. */
class DatabaseGuaranteesIT {

    /** The tests' PostgreSQL is started like any bundled one. */
    @ParameterizedTest
    @ValueSource(strings = {"fsync", "synchronous_commit", "full_page_writes"})
    void postgresWritesEveryCommitToItsDisk(String setting) {
        assertThat(TestServer.shared().database().jdbc().queryForObject("SHOW " + setting, String.class))
                .isEqualTo("on");
    }

    /** {@link SupervisedConnectionIT} tests the settings; this one shows that a server uses them. */
    @Test
    void aServersTransactionsHaveTheDocumentedTimeouts() {
        TestServer server = TestServer.shared();

        List<String> timeouts = server.bean(TransactionRunner.class)
                .call(() -> Stream.of("statement_timeout", "idle_in_transaction_session_timeout", "lock_timeout")
                        .map(name -> server.bean(JdbcClient.class)
                                .sql("SELECT current_setting(?)")
                                .param(name)
                                .query(String.class)
                                .single())
                        .toList());

        assertThat(timeouts).containsExactly("15s", "10s", "300ms");
    }

    @Test
    void aSilentTransactionIsTerminatedOnlyIfItHoldsLocksForTooLong() {
        TestDatabase database = TestPostgres.newDatabaseWithTables();

        try (HeldLock frozen = HeldLock.on(database, "clock_lead");
                HeldLock reader = new HeldLock(database, "SELECT FROM clock_lead")) {
            maintenance(database, Duration.ofHours(1)).endFrozenTransactions();
            frozen.execute("SELECT 1");

            await().untilAsserted(() -> {
                maintenance(database, Duration.ofMillis(1)).endFrozenTransactions();
                assertThat(database.jdbc().queryForList("SELECT id FROM clock_lead FOR UPDATE SKIP LOCKED"))
                        .hasSize(1);
            });
            reader.execute("SELECT 1");
        }
    }

    /** Readiness waits for this probe, so it must go the way of a send. */
    @Test
    @UsesExclusiveServer
    void theReadinessProbeWaitsWhileTheMessagesAreLocked() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        CompletableFuture<?> probe;

        try (HeldLock other = new HeldLock(server.database(), "LOCK TABLE delivery IN SHARE MODE")) {
            probe = server.bean(MessageStore.class).probe();

            assertThat(probe).failsWithin(Duration.ofMillis(500)).withThrowableOfType(TimeoutException.class);
        }

        assertThat(probe).succeedsWithin(Patience.TIMEOUT);
    }

    private static DatabaseMaintenance maintenance(TestDatabase database, Duration idleTimeout) {
        return new DatabaseMaintenance(
                JdbcClient.create(database.jdbc()),
                TestServer.shared().bean(CitusRepository.class),
                new Distribution(false),
                new DatabaseTimeouts(Duration.ofMinutes(1), idleTimeout, Duration.ofSeconds(1)),
                DiskSpace.UNKNOWN);
    }
}
