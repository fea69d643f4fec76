package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TcpProxy.Direction;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SqsException;

/**
 * A server freezes while its transaction holds locks. Neither it nor the healthy server has a timeout that a test could
 * reach, so whatever completes on the healthy one does so while the locks are held. Then a server with a short timeout
 * joins, and ends the transaction.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot pause a process")
@Order(1)
@Extended
class FrozenServerIT {

    /** More than a server has connections. */
    private static final int WAITING_REQUESTS = 40;

    /** Fewer than a server has threads for management requests, each of which waits on one. */
    private static final int WAITING_CHANGES = 40;

    private static final String LARGE_BODY = "x".repeat(1_000_000);
    private static final String SHORT_TIMEOUT = "polyqueue.database.idle-transaction-timeout=1s";

    private static CrashablePostgres postgres;
    private static TestDatabase database;
    private static TcpProxy network;
    private static ServerProcess frozen;
    private static SqsClient frozenSqs;
    private static Node healthy;

    /** Has its own PostgreSQL, because the buffers of a container's network could take a whole large result. */
    @BeforeAll
    static void start() {
        postgres = new CrashablePostgres();
        database = newDatabase();
        network = TcpProxy.to(database);
        frozen = ServerProcess.launch(
                network.route(database),
                Map.of("POLYQUEUE_DATABASE_TIMEOUT", "1h", "POLYQUEUE_DATABASE_IDLE_TRANSACTION_TIMEOUT", "1h"));
        healthy =
                Node.start(database, "polyqueue.database.timeout=1h", "polyqueue.database.idle-transaction-timeout=1h");
        frozenSqs = Clients.sqs(frozen.awaitReady().url());
    }

    /** With PostgreSQL's own default for the timeout, which the bundled server changes. */
    private static TestDatabase newDatabase() {
        return Sql.withOwnRole(postgres.newDatabase(), "idle_in_transaction_session_timeout = 0");
    }

    @AfterAll
    static void stop() {
        frozenSqs.close();
        frozen.close();
        network.close();
        healthy.close();
        postgres.close();
    }

    @AfterEach
    void thaw() {
        network.resume();
        frozen.resume();
    }

    @Test
    void aFreezeInAFifoReceiveHoldsUpOnlyItsQueue() throws SQLException {
        SqsQueue queue = healthy.createQueue(SqsQueue.FIFO).send("first");

        Freeze freeze = freezeAt(
                "UPDATE ON fifo_delivery", () -> queue.through(frozenSqs).receive());

        assertOnlyTheseWait(freeze, WAITING_REQUESTS, () -> queue.send("later"));
        Message first = queue.awaitMessage();
        assertThat(first.body()).isEqualTo("first");
        assertThat(SqsQueue.receiveCount(first)).isOne();
        assertRecovers(freeze, queue, 1 + WAITING_REQUESTS);
    }

    @Test
    void aFreezeInAStandardReceiveHoldsUpOnlyItsMessages() throws SQLException {
        SqsQueue queue = healthy.createQueue(SqsQueue.STANDARD).send("locked");

        Freeze freeze =
                freezeAt("UPDATE ON delivery", () -> queue.through(frozenSqs).receive());

        assertThat(queue.send("later").receiveOne().body()).isEqualTo("later");
        CompletableFuture<Message> waiting = Background.call(queue::awaitMessage);
        endTransaction(freeze);
        assertThat(Background.result("the locked message", waiting).body()).isEqualTo("locked");
        assertRecovers(freeze, queue, 2);
    }

    @Test
    void aFreezeInAQueueChangeHoldsUpOnlyThatQueue() throws SQLException {
        SqsQueue queue = healthy.createQueue(SqsQueue.STANDARD);

        Freeze freeze = freezeAt(
                "UPDATE ON queue", () -> queue.through(frozenSqs).set(QueueAttributeName.VISIBILITY_TIMEOUT, "1"));

        assertOnlyTheseWait(freeze, WAITING_CHANGES, () -> queue.set(QueueAttributeName.VISIBILITY_TIMEOUT, "2"));
        assertRecovers(freeze, queue, 0);
    }

    /** The backend is not idle then, so {@code idle_in_transaction_session_timeout} does not apply. */
    @Test
    void aFreezeWhileSendingAStatementHoldsUpOnlyItsQueue() {
        SqsQueue queue = healthy.createQueue(SqsQueue.FIFO).send("first");

        Freeze freeze = freezeDuringTransfer(
                Direction.TO_DATABASE,
                "ClientRead",
                () -> queue.through(frozenSqs).send(LARGE_BODY));

        assertOnlyTheseWait(freeze, WAITING_REQUESTS, () -> queue.send("later"));
        assertRecovers(freeze, queue, 1 + WAITING_REQUESTS);
    }

    /** Neither {@code idle_in_transaction_session_timeout} nor {@code statement_timeout} ends a blocked write. */
    @Test
    void aFreezeWhileReadingALargeResultHoldsUpOnlyItsQueue() {
        SqsQueue queue = healthy.createQueue(SqsQueue.FIFO);
        IntStream.range(0, 10).forEach(i -> queue.send(LARGE_BODY));

        Freeze freeze = freezeDuringTransfer(
                Direction.FROM_DATABASE,
                "ClientWrite",
                () -> queue.through(frozenSqs).receive());

        assertOnlyTheseWait(freeze, WAITING_REQUESTS, () -> queue.send("later"));
        assertThat(SqsQueue.receiveCount(queue.awaitMessage())).isOne();
        assertRecovers(freeze, queue, 10 + WAITING_REQUESTS);
    }

    @Test
    void theDatabaseEndsAnIdleTransactionIfThereIsNoOtherServer() throws SQLException {
        TestDatabase own = newDatabase();
        try (TcpProxy partitioned = TcpProxy.to(own);
                Node only = Node.start(partitioned.route(own), "polyqueue.database.timeout=1h", SHORT_TIMEOUT)) {
            SqsQueue queue =
                    await().ignoreExceptions().until(() -> only.createQueue(SqsQueue.STANDARD), created -> true);
            int pid;
            try (Breakpoint breakpoint = new Breakpoint(own, "UPDATE ON queue")) {
                Background.run(() -> await().ignoreExceptions()
                        .untilAsserted(() -> queue.set(QueueAttributeName.VISIBILITY_TIMEOUT, "1")));
                pid = breakpoint.awaitHit();
                partitioned.silenceAll();
            }
            try {
                await("the end of the transaction")
                        .until(() -> Sql.backends(own, "pid = " + pid).isEmpty());
            } finally {
                partitioned.resume();
            }
        }
    }

    /**
     * @param pid of the backend that holds the locks
     * @param request which the frozen server has not answered
     */
    private record Freeze(int pid, CompletableFuture<?> request) {

        boolean holdsLocks() {
            return !Sql.backends(database, "backend_xid IS NOT NULL AND pid = " + pid)
                    .isEmpty();
        }
    }

    private static Freeze freezeAt(String event, Runnable request) throws SQLException {
        Freeze freeze;
        try (Breakpoint breakpoint = new Breakpoint(database, event)) {
            CompletableFuture<?> started = Background.run(request);
            freeze = new Freeze(breakpoint.awaitHit(), started);
            network.silenceOpenConnections(); // the signal takes effect a moment later
            frozen.pause();
        }
        Sql.awaitBackend(database, "state = 'idle in transaction' AND pid = " + freeze.pid());
        return freeze;
    }

    private static Freeze freezeDuringTransfer(Direction direction, String waitEvent, Runnable request) {
        CompletableFuture<?> silenced = network.silenceDuringLongTransfer(direction);
        CompletableFuture<?> started = Background.run(request);
        Background.result("a long transfer", silenced);
        frozen.pause();
        int pid = Sql.awaitBackend(database, """
                wait_event = '%s' AND pid IN (
                  SELECT pid FROM pg_locks WHERE relation = 'fifo_message_group'::regclass AND mode = 'RowShareLock')
                AND backend_xid IS NOT NULL
                """.formatted(waitEvent));
        return new Freeze(pid, started);
    }

    /** Starts many requests that need the locks, and expects all others to complete before the locks are released. */
    private static void assertOnlyTheseWait(Freeze freeze, int count, Runnable request) {
        CompletableFuture<?>[] waiting =
                IntStream.range(0, count).mapToObj(i -> Background.run(request)).toArray(CompletableFuture[]::new);
        Sql.awaitBlockedBy(database, freeze.pid());

        Background.result(
                "requests for other queues",
                Background.run(() -> Operations.prepare(healthy).run()));
        assertThat(healthy.admin().readiness().statusCode()).isEqualTo(200);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        endTransaction(freeze);
        Background.result("requests for the locked queue", CompletableFuture.allOf(waiting));
    }

    /** Starts a server with a short timeout, and stops it when it has ended the transaction. */
    private static void endTransaction(Freeze freeze) {
        assertThat(freeze.holdsLocks()).isTrue();
        try (TestServer joined = TestServer.on(database, SHORT_TIMEOUT)) {
            await("the end of the frozen transaction").until(() -> !freeze.holdsLocks());
        }
    }

    /**
     * Expects the frozen server to work again, and its request to have added a message only if it says so.
     *
     * @param messages in the queue, without any of that request
     */
    private void assertRecovers(Freeze freeze, SqsQueue queue, int messages) {
        thaw();
        Throwable failure = catchThrowable(() -> Background.result("the frozen request", freeze.request()));
        if (failure != null) {
            assertThat(failure)
                    .cause()
                    .isInstanceOfSatisfying(
                            SqsException.class, e -> assertThat(e.statusCode()).isEqualTo(503));
        }
        await("the thawed server")
                .ignoreException(SqsException.class)
                .untilAsserted(() -> SqsQueue.create(frozenSqs, SqsQueue.FIFO)
                        .send("after the freeze")
                        .receiveOne());
        await("the number of messages")
                .untilAsserted(
                        () -> assertThat(queue.size()).isBetween(messages, failure == null ? messages + 1 : messages));
    }
}
