package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.SqsException;
import tools.jackson.databind.json.JsonMapper;

/** Ready means that a send would work. Readiness and a metric show a writer that makes no progress. */
@Extended
class ReadinessIT {

    private static final String WRITER = "polyqueue_batch_stalled_seconds{executor=\"writer-1\"}";
    private static final String RETRIES = "polyqueue_batch_stalled_seconds{executor=\"writer-retry\"}";

    private static CrashablePostgres postgres;
    private static TestDatabase database;
    private static TcpProxy network;
    private static Node node;
    private static AdminClient admin;
    private static SqsQueue queue;

    @BeforeAll
    static void start() {
        postgres = new CrashablePostgres();
        database = postgres.newDatabase();
        network = TcpProxy.to(database);
        node = Node.start(network.route(database), "polyqueue.database.timeout=5s");
        admin = node.admin();
        queue = await().ignoreExceptions().until(() -> node.createQueue(SqsQueue.STANDARD), created -> true);
    }

    @AfterAll
    static void stop() {
        node.close();
        network.close();
        postgres.close();
    }

    @BeforeEach
    @AfterEach
    void awaitReadiness() {
        await("readiness")
                .pollDelay(Duration.ZERO)
                .until(() -> admin.readiness().statusCode() == 200);
    }

    @Test
    void aServerWithSilentConnectionsIsNotReady() {
        try {
            // Repeated, because a send reaches the writer only if the server has its queue in the cache.
            await("a stalled writer")
                    .atMost(Duration.ofMinutes(2))
                    .ignoreException(SqsException.class)
                    .until(() -> {
                        network.resume();
                        queue.send("stored");
                        network.silenceAll();
                        CompletableFuture<?> send = Background.run(() -> queue.send("stalled"));
                        return await().until(() -> admin.metric(WRITER), seconds -> seconds >= 1 || send.isDone()) >= 1;
                    });
            assertAliveButNotReady();
        } finally {
            network.resume();
        }
        assertRecovers();
    }

    @Test
    void aServerIsNotReadyWhileTheMessagesAreLocked() throws SQLException {
        try (HeldLock lock = new HeldLock(database, "LOCK TABLE delivery")) {
            assertAliveButNotReady();
            assertStalls(RETRIES);
        }
        assertRecovers();
    }

    /** Only a commit finds this out: a write that is rolled back does not wait for the standby. */
    @Test
    void aServerIsNotReadyWhileItsSynchronousStandbyDoesNotAnswer() {
        configure("SET synchronous_standby_names = 'absent'");
        try {
            await("a commit that waits for the standby").until(() -> {
                Background.run(() -> queue.send("unconfirmed"));
                return !Sql.backends(database, "wait_event = 'SyncRep'").isEmpty();
            });
            assertAliveButNotReady();

            // PostgreSQL reports success if such a wait is canceled, although the standby may never get the message.
            CompletableFuture<?> send = Background.run(() -> queue.send("unconfirmed"));
            assertStalls(WRITER);
            assertThatThrownBy(() -> Background.result("a response", send))
                    .cause()
                    .isInstanceOfSatisfying(
                            SqsException.class, e -> assertThat(e.statusCode()).isEqualTo(503));
        } finally {
            configure("RESET synchronous_standby_names");
        }
        assertRecovers();
    }

    @Test
    void metricsAreServedWhileTheMessagesCannotBeCounted() throws SQLException {
        TestDatabase own = postgres.newDatabase();
        try (Node patient = Node.start(own, Node.NO_TIMEOUTS);
                HeldLock lock = new HeldLock(own, "LOCK TABLE delivery")) {
            assertThat(patient.admin().metrics()).contains(WRITER);
        }
    }

    @Test
    void aServerThatHasStartedKeepsRunningIfItsFirstQueryFails() throws SQLException {
        TestDatabase own = postgres.newDatabase();
        Node.start(own).close();
        Node started;
        try (HeldLock lock = new HeldLock(own, "LOCK TABLE queue")) {
            started = Node.start(own, "polyqueue.database.timeout=5s");
        }
        try (started) {
            await("a send")
                    .ignoreExceptions()
                    .untilAsserted(() -> started.createQueue(SqsQueue.STANDARD).send("stored"));
        }
    }

    private static void configure(String change) {
        Sql.run(database, "ALTER SYSTEM " + change);
        Sql.run(database, "SELECT pg_reload_conf()");
    }

    private static void assertAliveButNotReady() {
        HttpResponse<String> readiness = admin.readiness();
        assertThat(readiness.statusCode()).as(readiness.body()).isEqualTo(503);
        assertThat(JsonMapper.shared().readTree(readiness.body()).findValuesAsString("reason"))
                .as(readiness.body())
                .isNotEmpty();
        assertThat(admin.liveness().statusCode()).isEqualTo(200);
    }

    private static void assertStalls(String series) {
        await(series).until(() -> {
            Background.run(() -> queue.send("stalled"));
            return admin.metric(series) >= 1;
        });
    }

    private static void assertRecovers() {
        await("a send").ignoreExceptions().untilAsserted(() -> queue.send("stored"));
        await("idle writers").until(() -> admin.metric(WRITER) == 0 && admin.metric(RETRIES) == 0);
    }
}
