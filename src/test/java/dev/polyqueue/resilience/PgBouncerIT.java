package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import software.amazon.awssdk.services.sqs.model.Message;

/** Two servers use a database through PgBouncer in transaction mode, from its first migration on. */
@EnabledIf(value = "isInstalled", disabledReason = "PgBouncer is not installed")
@Order(1)
@Slow
class PgBouncerIT {

    private static final int SESSIONS = 8;

    private static CrashablePostgres postgres;
    private static TestDatabase direct;
    private static PgBouncer pooler;
    private static TestDatabase pooled;
    private static Node first;
    private static Node second;

    static boolean isInstalled() {
        return PgBouncer.program().isPresent();
    }

    @BeforeAll
    static void start() throws IOException {
        postgres = new CrashablePostgres();
        direct = postgres.newDatabase();
        Sql.setDefault(direct, "default_transaction_isolation = 'repeatable read'");
        pooler = PgBouncer.start(direct, "transaction", SESSIONS);
        pooled = Sql.withParameter(pooler.database(), "prepareThreshold=0");
        first = Node.start(pooled, Node.NO_TIMEOUTS);
        second = Node.start(pooled, Node.NO_TIMEOUTS);
    }

    @AfterAll
    static void stop() {
        try (CrashablePostgres database = postgres;
                PgBouncer process = pooler;
                Node one = first;
                Node other = second) {
            // closes what has started, in reverse order
        }
    }

    @Test
    void moreRequestsThanSessionsWorkAtOnce() {
        assertThat(Operations.failures(Operations.prepare(second).start())).isEmpty();
    }

    @Test
    void nothingIsLeftInTheSessions() throws SQLException {
        Operations.prepare(first).run();

        // PgBouncer sets the excluded parameters for each client, and PostgreSQL the last one for each transaction.
        assertThat(inEverySession(pooled, """
                        SELECT 'SET ' || name FROM pg_settings WHERE source = 'session' AND name NOT IN (
                          'application_name', 'client_encoding', 'DateStyle', 'standard_conforming_strings', 'TimeZone',
                          'transaction_isolation')
                        UNION ALL SELECT 'SET ROLE' WHERE current_setting('role') <> 'none'
                        UNION ALL SELECT 'LISTEN ' || channel FROM pg_listening_channels() AS channel
                        UNION ALL SELECT 'PREPARE ' || statement FROM pg_prepared_statements
                        UNION ALL SELECT 'advisory lock ' || objid FROM pg_locks
                                  WHERE locktype = 'advisory' AND pid = pg_backend_pid()
                        """)).isEmpty();
    }

    @Test
    void noFifoMessageIsLostIfTheDatabaseDefaultsToRepeatableRead() throws SQLException {
        FifoRace.assertNothingIsLost(direct, first, second);
    }

    @ParameterizedTest
    @ValueSource(strings = {SqsQueue.STANDARD, SqsQueue.FIFO})
    void aLongPollGetsAMessageThatIsSentToAnotherServer(String suffix) {
        SqsQueue queue = first.createQueue(suffix);
        CompletableFuture<List<Message>> poll =
                Background.call(() -> queue.through(second.sqs()).receive(1, 20));
        second.admin().awaitLongPoll();

        queue.send("wake up");

        assertThat(Background.result("the long poll", poll))
                .extracting(Message::body)
                .containsExactly("wake up");
    }

    @Test
    void aSendSurvivesACrashThoughAnotherClientHasTurnedOffSynchronousCommits() throws Exception {
        try (CrashablePostgres own = new CrashablePostgres();
                PgBouncer shared = PgBouncer.start(own.newDatabase(), "transaction", SESSIONS)) {
            TestDatabase through = Sql.withParameter(shared.database(), "prepareThreshold=0");
            try (Node node = Node.start(through)) {
                SqsQueue queue = node.createQueue(SqsQueue.STANDARD);
                inEverySession(through, "SET synchronous_commit = off");

                own.crashAfter(() -> queue.send("acknowledged"));

                assertThat(Clients.visibleAfterOutage(node.sqs(), queue.url())).isOne();
            }
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void theLogSaysThatAPoolerWasFound(CapturedOutput log) {
        TestServer.on(pooled).close();

        assertThat(log).contains("Detected a connection pooler in transaction mode");
    }

    @Test
    void theServerDoesNotStartWithPreparedStatements() throws IOException {
        try (PgBouncer own = PgBouncer.start(postgres.newDatabase(), "transaction", SESSIONS);
                ServerProcess server = ServerProcess.launch(own.database())) {
            await("the end of the server")
                    .atMost(Duration.ofMinutes(4))
                    .failFast("the server has started", server::ready)
                    .until(() -> !server.isAlive());

            assertThat(server.awaitExit()).isOne();
            assertThat(server.output()).contains("prepareThreshold=0");
        }
    }

    @Test
    void theServerDoesNotStartIfThePoolerDropsItsSchema() {
        assertThatThrownBy(() -> Node.start(Sql.withParameter(pooled, "currentSchema=own"))
                        .close())
                .hasStackTraceContaining("ALTER ROLE ... SET search_path = own");
    }

    @Test
    void initSqlDoesNotHideThatThePoolerDropsTheSchema() {
        String initSql = "spring.datasource.hikari.connection-init-sql=SELECT 1";

        assertThatThrownBy(() -> Node.start(Sql.withParameter(pooled, "currentSchema=own"), initSql)
                        .close())
                .hasStackTraceContaining("ALTER ROLE ... SET search_path = own");
    }

    @Test
    void sessionModeNeedsNoParameter() throws IOException {
        try (PgBouncer own = PgBouncer.start(postgres.newDatabase(), "session", 50);
                Node node = Node.start(own.database())) {
            Operations.prepare(node).run();
        }
    }

    /** Occupies all sessions of the pool with transactions, runs the statement in each, and returns all results. */
    private static List<String> inEverySession(TestDatabase database, String sql) throws SQLException {
        List<Connection> connections = new ArrayList<>();
        List<String> results = new ArrayList<>();
        try {
            while (connections.size() < SESSIONS) {
                Connection connection = database.connect();
                connections.add(connection);
                connection.setAutoCommit(false);
                results.addAll(Sql.run(connection, sql));
            }
            for (Connection connection : connections) {
                connection.commit();
            }
            return results;
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }
}
