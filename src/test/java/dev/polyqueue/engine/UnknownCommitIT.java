package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.store.StatementWriter;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.resilience.Breakpoint;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection to the database breaks during the commit of a claim or of its take-back. The clock is frozen. */
@Slow
class UnknownCommitIT {

    private static TestDatabase database;
    private static TcpProxy network;
    private static TestServer server;
    private static EngineFixture engine;

    @BeforeAll
    static void start() {
        assumeFalse(PostgresChoice.isCitus(), "Citus has no deferred triggers");
        database = TestPostgres.newDatabase();
        network = TcpProxy.to(database);
        server = TestServer.on(network.route(database));
        engine = new EngineFixture(server);
        engine.clock.freeze();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
            network.close();
        }
    }

    /** The commit completes only after the server has given up on it, and after the visibility timeout. */
    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "OCI", "OCI_FIFO", "MNS", "MNS_FIFO"})
    void aClaimThatCommitsLateCostsNoAttempt(QueueVariant variant) {
        Queue queue = afterRecovery(() -> withMessage(variant));

        try (Breakpoint commit = atCommit(queue)) {
            CompletableFuture<?> receive = engine.receiving(queue, 1, 30_000, 0);
            commit.awaitHit();
            network.cut();
            await().until(receive::isCompletedExceptionally);
            engine.clock.advance(Duration.ofMinutes(1));
            await().until(UnknownCommitIT::waitsForTransaction);
        }

        assertThat(nextDelivery(queue).receiveCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "OCI", "OCI_FIFO", "MNS", "MNS_FIFO"})
    void aClaimThatCommitsLateWithItsSendCostsNoAttempt(QueueVariant variant) {
        Queue queue = afterRecovery(() -> variant.createWithDeadLetters(engine).source());

        try (Breakpoint commit = atCommit(queue)) {
            giveUpOnSendAndClaim(variant, queue, commit);
        }

        assertThat(nextDelivery(queue).receiveCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "OCI", "OCI_FIFO", "MNS", "MNS_FIFO"})
    void aClaimThatWasRolledBackWithItsSendLeavesNoMessage(QueueVariant variant) {
        Queue queue = afterRecovery(() -> variant.createWithDeadLetters(engine).source());

        try (Breakpoint commit = atCommit(queue)) {
            int backend = giveUpOnSendAndClaim(variant, queue, commit);
            database.jdbc().queryForList("SELECT pg_terminate_backend(?, ?)", backend, Patience.MILLIS);
        }

        assertThat(afterRecovery(() -> engine.receive(queue, 1))).isEmpty();
        assertThat(database.jdbc().queryForList("SELECT id FROM " + table(queue) + " WHERE queue_id = ?", queue.id()))
                .isEmpty();
    }

    /** Returns the committing backend, once the take-back waits for it or has ended. */
    private static int giveUpOnSendAndClaim(QueueVariant variant, Queue queue, Breakpoint commit) {
        CompletableFuture<?> receive;
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        CompletableFuture<Integer> resumed = new CompletableFuture<>();
        afterRecovery(() -> get(engine.messages.moveDueDeadLetters(queue))); // so that the claim need not load routes
        try {
            server.bean(StatementWriter.class).write(queue.id(), queue.id(), () -> {
                busy.complete(true);
                return resumed.join();
            });
            get(busy);
            Background.run(() -> variant.send(engine, queue, "a"));
            receive = engine.receiving(queue, 1, 30_000, 0);
            await("both to line up for the next batch").until(() -> waitingRequests() == 2);
        } finally {
            resumed.complete(0);
        }
        int backend = commit.awaitHit();
        network.cut();
        await().until(receive::isCompletedExceptionally);
        CompletableFuture<?> takenBack = Background.call(() ->
                afterRecovery(() -> get(server.bean(StatementWriter.class).write(queue.id(), queue.id(), () -> 0))));
        await().until(() -> takenBack.isDone() || waitsForTransaction());
        return backend;
    }

    private static double waitingRequests() {
        return server.bean(MeterRegistry.class).get("polyqueue.batch.waiting.requests").gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    private static boolean waitsForTransaction() {
        return !database.jdbc()
                .queryForList("SELECT 1 FROM pg_stat_activity WHERE datname = current_database()"
                        + " AND wait_event IN ('transactionid', 'tuple')")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"MNS", "MNS_FIFO"})
    void aClaimThatWasRolledBackDoesNotFreeTheSameReceiveOfAnotherServer(QueueVariant variant) {
        Queue queue = afterRecovery(() -> withMessage(variant));
        CompletableFuture<?> receive;

        try (Breakpoint commit = atCommit(queue)) {
            receive = engine.receiving(queue, 1, 30_000, 0);
            int backend = commit.awaitHit();
            network.silenceAll();
            database.jdbc().execute("SELECT pg_terminate_backend(" + backend + ")");
            await().until(() -> database.jdbc()
                    .queryForList("SELECT 1 FROM pg_stat_activity WHERE pid = ?", backend)
                    .isEmpty());
        }
        database.jdbc()
                .update(
                        "UPDATE " + table(queue) + " SET visible_at = ?, receive_count = 1 WHERE queue_id = ?",
                        engine.clock.now() + 30_000,
                        queue.id());
        network.resume();

        await().until(receive::isCompletedExceptionally);
        assertThat(afterRecovery(() -> engine.receive(queue, 1))).isEmpty();
        assertThat(engine.counts(queue).inFlight()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTakeBackThatFailsIsRepeated(boolean fifo) {
        Queue queue = afterRecovery(() -> withMessage(fifo ? QueueVariant.SQS_FIFO : QueueVariant.SQS));
        List<Delivery> unseen = engine.receive(queue, 1);

        try (Breakpoint commit = atCommit(queue)) {
            engine.messages.release(queue, unseen, ReceiptRule.IN_FLIGHT, true);
            int backend = commit.awaitHit();
            database.jdbc().execute("SELECT pg_terminate_backend(" + backend + ")");
            await().until(() -> commit.awaitHit() != backend);
        }

        assertThat(nextDelivery(queue).receiveCount()).isEqualTo(1);
    }

    /** As a shard move does, which gives each row a new {@code xmin}. */
    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO"})
    void aTakeBackOutlastsARewriteOfItsRow(QueueVariant variant) {
        Queue queue = afterRecovery(() -> withMessage(variant));
        List<Delivery> unseen = engine.receive(queue, 1);
        database.jdbc().update("UPDATE " + table(queue) + " SET body = body WHERE queue_id = ?", queue.id());
        database.jdbc().execute("VACUUM (FULL, FREEZE) " + table(queue));

        engine.messages.release(queue, unseen, ReceiptRule.IN_FLIGHT, true);

        assertThat(nextDelivery(queue).receiveCount()).isEqualTo(1);
    }

    private static Queue withMessage(QueueVariant variant) {
        Queue queue = variant.createWithDeadLetters(engine).source();
        variant.send(engine, queue, "a");
        return queue;
    }

    private static Breakpoint atCommit(Queue queue) {
        return Breakpoint.atCommit(database, "UPDATE ON " + table(queue), "OLD.queue_id = " + queue.id());
    }

    private static String table(Queue queue) {
        return queue.isFifo() ? "fifo_delivery" : "delivery";
    }

    private static Delivery nextDelivery(Queue queue) {
        return afterRecovery(
                () -> get(engine.receiving(queue, 1, 30_000, 1_000)).get(0));
    }

    /** The pool may still have broken connections. */
    private static <T> T afterRecovery(Callable<T> call) {
        return await().ignoreExceptions().until(call, result -> true);
    }
}
