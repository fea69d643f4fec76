package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.common.ServiceException;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.api.mns.conformance.TestTopic;
import dev.polyqueue.engine.citus.NodeAffinity;
import dev.polyqueue.engine.message.store.StatementWriter;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.database.citus.CitusRepository;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.HaltedNode;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.ClassUtils;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** A worker of a Citus cluster dies or goes silent. */
@Slow
@Isolated("it crashes the nodes of the cluster that all tests use")
class CitusWorkerIT {

    /**
     * A transaction that has written to these tables waits, as it is prepared, while a test holds the lock on that
     * worker.
     */
    private static final String HALT_COMMITS = """
            SET LOCAL citus.enable_unsafe_triggers = on;
            SET LOCAL citus.multi_shard_modify_mode = sequential;
            CREATE FUNCTION halt() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0
              AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER halt AFTER INSERT ON delivery INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION halt();
            CREATE CONSTRAINT TRIGGER halt AFTER UPDATE ON active_consumer_group INITIALLY DEFERRED
              FOR EACH ROW EXECUTE FUNCTION halt()
            """;

    private static final String PREPARING = "wait_event = 'advisory' AND query LIKE 'PREPARE TRANSACTION%'";
    private static final String PREPARED = "SELECT gid FROM pg_prepared_xacts WHERE database = current_database()";

    /** The worker that dies in a two-phase commit. */
    enum Victim {
        /** It has prepared its part, so the transaction commits without it. */
        PREPARED,
        /** It has not, so the transaction rolls back. */
        UNPREPARED
    }

    private static CitusCluster citus;
    private static CitusCluster.Node first;
    private static CitusCluster.Node second;
    private static TestDatabase database;
    private static Node server;

    @RegisterExtension
    final LogCapture failovers =
            new LogCapture(ClassUtils.resolveClassName("dev.polyqueue.platform.database.PoolSupervisor", null));

    @BeforeAll
    static void start() {
        citus = CitusCluster.get();
        first = citus.workers().get(0);
        second = citus.workers().get(1);
        database = citus.newDatabase();
        server = Node.start(database);
        Sql.run(database, HALT_COMMITS);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void awaitRecovery() {
        await("all workers to store messages").until(() -> server.admin().metric("polyqueue_database_available") == 1);
        citus.workers()
                .forEach(worker -> await("prepared transactions to end")
                        .until(() -> Sql.run(on(worker), PREPARED).isEmpty()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void queuesOnOtherWorkersKeepWorkingAndTheServerMovesToAnotherNode(boolean killed) throws SQLException {
        try (Node direct =
                Node.start(database, "polyqueue.database.nodes=" + CitusCluster.addresses(List.of(first, second)))) {
            SqsQueue lost = sqsQueue(first).through(direct.sqs()).send("before");
            SqsQueue spared = sqsQueue(second).through(direct.sqs());
            SqsQueue deadLetters = sqsQueue(first).through(direct.sqs());
            exhaustOneMessage(spared, deadLetters);
            spared.send("before");
            TestDatabase victim = on(first);
            awaitBatchesOn(first, direct, lost);
            awaitBatchesOn(second, direct, spared);

            try (HaltedNode halted = killed ? HaltedNode.kill(victim) : HaltedNode.freeze(victim)) {
                assertThat(direct.admin().readiness().statusCode()).isEqualTo(200);
                await("the server to notice").until(() -> direct.admin().metric("polyqueue_database_available") == 0);
                Message before = await("the other queue to work")
                        .ignoreException(SqsException.class)
                        .until(spared::receive, messages -> !messages.isEmpty())
                        .get(0);
                assertThat(before.body()).isEqualTo("before");
                spared.delete(before);
                for (int i = 0; i < 20; i++) {
                    CompletableFuture<?> refused = Background.run(() -> assertThatExceptionOfType(SqsException.class)
                            .isThrownBy(() -> lost.send("refused"))
                            .satisfies(error -> assertThat(error.statusCode()).isEqualTo(503)));
                    spared.delete(spared.send("during").receiveOne());
                    refused.join();
                }
                assertThat(direct.admin().readiness().statusCode()).isEqualTo(200);
                assertThat(direct.admin().get("/server").path("problems").toString())
                        .contains("A Citus worker cannot be reached");
                assertNoArchiveIsLeftOut(direct, lost, spared);
            }

            await("the worker to be used again")
                    .until(() -> direct.admin().metric("polyqueue_database_available") == 1);
            assertThat(Clients.receiveAfterOutage(direct.sqs(), lost.url(), 600, 1))
                    .extracting(Message::body)
                    .containsExactly("before");
            await().ignoreException(SqsException.class)
                    .until(() -> spared.receive().isEmpty() && deadLetters.size() == 1);
            awaitBatchesOn(first, direct, lost);
        }
    }

    private static void assertNoArchiveIsLeftOut(Node server, SqsQueue lost, SqsQueue spared) {
        String shorter = "{\"archive\":\"1m\"}";
        String preview = "/queues/%s/previews/settings?account=000000000000";
        server.admin().post(preview.formatted(spared.name()), shorter);

        assertThatThrownBy(() -> server.admin().post(preview.formatted(lost.name()), shorter))
                .hasMessageContaining("503");
        assertThatThrownBy(() -> server.admin().get("/search?state=archived&search=x"))
                .hasMessageContaining("503");
    }

    @Test
    void aServerKnowsWhereItsProbesGoOnceItIsReady() {
        try (Node direct =
                Node.start(database, "polyqueue.database.nodes=" + CitusCluster.addresses(List.of(first, second)))) {
            NodeAffinity affinity = direct.server().bean(NodeAffinity.class);
            List<String> nodes = List.of(first.address(), second.address());
            nodes.forEach(address -> affinity.markUp(nodes.indexOf(address), address));
            List<Integer> chosen = LongStream.range(NodeAffinity.MIN_PROBE_ID, 0)
                    .mapToObj(affinity::nodeOf)
                    .toList();

            Map<Long, String> placements = direct.server()
                    .bean(TransactionRunner.class)
                    .call(direct.server().bean(CitusRepository.class)::workersById);
            assertThat(LongStream.range(NodeAffinity.MIN_PROBE_ID, 0).filter(id -> nodes.contains(placements.get(id))))
                    .isNotEmpty()
                    .allMatch(id -> nodes.get(chosen.get((int) (id - NodeAffinity.MIN_PROBE_ID)))
                            .equals(placements.get(id)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWorkerThatOnlyTheServerCannotReachIsUsedThroughAnotherNode(boolean onlyOneListed) {
        String others = onlyOneListed ? "" : "," + second.address();
        try (TcpProxy network = TcpProxy.to(on(first));
                Node direct = Node.start(database, "polyqueue.database.nodes=127.0.0.1:" + network.port() + others)) {
            SqsQueue queue = sqsQueue(first).through(direct.sqs());
            awaitBatchesOn(first, direct, queue);

            network.silenceAll();
            network.cut();
            assertThat(retried(() -> queue.send("detour")).receiveOne().body()).isEqualTo("detour");
            assertThat(direct.admin().readiness().statusCode()).isEqualTo(200);
            assertThat(failovers.lines()).anyMatch(line -> line.contains("the node 127.0.0.1:" + network.port()));

            network.resume();
            awaitBatchesOn(first, direct, queue);
        }
    }

    /** Waits until a queue's batches run on the given worker. */
    private static void awaitBatchesOn(CitusCluster.Node worker, Node through, SqsQueue queue) {
        String localGroup = "SELECT groupid FROM pg_dist_local_group";
        long id = database.jdbc().queryForObject("SELECT id FROM queue WHERE name = ?", Long.class, queue.name());
        JdbcClient jdbc = through.server().bean(JdbcClient.class);
        StatementWriter writer = through.server().bean(StatementWriter.class);
        await("batches on the queue's own worker")
                .ignoreException(CompletionException.class)
                .until(
                        () -> writer.write(
                                        id,
                                        id,
                                        () -> jdbc.sql(localGroup)
                                                .query(Integer.class)
                                                .single())
                                .join(),
                        on(worker).jdbc().queryForObject(localGroup, Integer.class)::equals);
    }

    @ParameterizedTest
    @EnumSource
    void aPublishReachesAllQueuesOrNone(Victim victim) throws SQLException {
        TestQueue one = placed(first, server.mns()::queue, TestQueue::name);
        TestQueue other = placed(second, server.mns()::queue, TestQueue::name);
        TestTopic topic = TestTopic.create(server.mns()).subscribe(one).subscribe(other);

        boolean acknowledged = killInCommit(victim, () -> topic.publish("both"));

        long copies = victim == Victim.PREPARED ? 1 : 0;
        assertThat(acknowledged).isFalse();
        await().ignoreException(ServiceException.class)
                .untilAsserted(() -> assertThat(
                                List.of(one.counts().get(0), other.counts().get(0)))
                        .containsOnly(copies));
    }

    @ParameterizedTest
    @EnumSource
    void aDeadLetterIsInExactlyOneQueue(Victim victim) throws SQLException {
        SqsQueue source = sqsQueue(first);
        SqsQueue deadLetters = sqsQueue(second);
        exhaustOneMessage(source, deadLetters);

        boolean acknowledged = killInCommit(victim, source::receive);

        assertThat(acknowledged)
                .as("a receive whose claims the worker does not show yet, so that a deletion would miss them")
                .isFalse();
        assertSizes(source, deadLetters, victim == Victim.PREPARED ? List.of(0, 1) : List.of(1, 0));
    }

    @ParameterizedTest
    @EnumSource
    void aRedriveMovesAMessageOnce(Victim victim) throws SQLException {
        SqsQueue source = sqsQueue(second);
        SqsQueue deadLetters = sqsQueue(first);
        exhaustOneMessage(source, deadLetters);
        assertThat(source.receive()).isEmpty();

        killInCommit(victim, () -> server.sqs().startMessageMoveTask(start -> start.sourceArn(deadLetters.arn())));

        assertSizes(source, deadLetters, List.of(1, 0)); // a step that has failed is repeated
        await().untilAsserted(() -> assertThat(server.sqs()
                        .listMessageMoveTasks(list -> list.sourceArn(deadLetters.arn()))
                        .results())
                .singleElement()
                .satisfies(task ->
                        assertThat(task.approximateNumberOfMessagesMoved()).isOne()));
    }

    /** In one phase, the worker would commit the new version of a queue that the coordinator has forgotten. */
    @Test
    void aQueueChangeSurvivesACoordinatorCrashDuringItsCommit() throws SQLException {
        SqsQueue queue = sqsQueue(second);
        try (Connection gate = on(second).connect()) {
            Sql.run(gate, "SELECT pg_advisory_lock(1)");
            Background.run(() -> queue.set(QueueAttributeName.VISIBILITY_TIMEOUT, "77"));
            Sql.awaitBackend(on(second), "wait_event = 'advisory'");
            HaltedNode.kill(database).close();
        }
        await().ignoreExceptions()
                .until(() -> Sql.backends(on(second), "wait_event = 'advisory'").isEmpty());
        awaitRecovery();

        assertThat(Sql.run(database, """
                SELECT queue_version FROM active_consumer_group WHERE queue_id = (SELECT id FROM queue WHERE name = '%s')
                """.formatted(queue.name())))
                .isEqualTo(Sql.run(database, "SELECT version FROM queue WHERE name = '" + queue.name() + "'"));
        await().ignoreException(SqsException.class).until(() -> queue.send("still works") != null);
    }

    /**
     * Kills a worker while the first has prepared its part of the request and the second has not. Returns after the
     * recovery.
     *
     * @return whether the request was acknowledged
     */
    private boolean killInCommit(Victim victim, Runnable request) throws SQLException {
        CompletableFuture<Boolean> acknowledged;
        try (Connection gate = on(second).connect()) {
            Sql.run(gate, "SELECT pg_advisory_lock(1)");
            acknowledged = Background.run(request).handle((result, failure) -> failure == null);
            Sql.awaitBackend(on(second), PREPARING);
            await("a prepared transaction")
                    .until(() -> !Sql.run(on(first), PREPARED).isEmpty());
            try (HaltedNode halted = HaltedNode.kill(on(victim == Victim.PREPARED ? first : second))) {
                gate.close();
                Background.result("the answer", acknowledged);
                await("the other worker to finish")
                        .until(() -> Sql.run(on(victim == Victim.PREPARED ? second : first), PREPARED)
                                .isEmpty());
            }
        }
        awaitRecovery();
        return acknowledged.join();
    }

    private static void exhaustOneMessage(SqsQueue source, SqsQueue deadLetters) {
        source.set(
                QueueAttributeName.REDRIVE_POLICY,
                "{\"deadLetterTargetArn\":\"" + deadLetters.arn() + "\",\"maxReceiveCount\":1}");
        source.release(source.send("poison").receiveOne());
    }

    private static void assertSizes(SqsQueue source, SqsQueue deadLetters, List<Integer> sizes) {
        await().ignoreException(SqsException.class)
                .untilAsserted(() ->
                        assertThat(List.of(source.size(), deadLetters.size())).isEqualTo(sizes));
    }

    private static SqsQueue sqsQueue(CitusCluster.Node worker) {
        return placed(worker, () -> retried(() -> server.createQueue(SqsQueue.STANDARD)), SqsQueue::name);
    }

    /** The first use of a connection finds out that the worker behind it has crashed in an earlier test. */
    private static <T> T retried(Supplier<T> request) {
        return await().ignoreException(SqsException.class).until(request::get, result -> true);
    }

    private static <Q> Q placed(CitusCluster.Node worker, Supplier<Q> create, Function<Q, String> name) {
        return Stream.generate(create)
                .limit(100)
                .filter(queue -> citus.workerOf(database, name.apply(queue)).equals(worker))
                .findFirst()
                .orElseThrow();
    }

    private static TestDatabase on(CitusCluster.Node node) {
        return citus.on(node, database.name());
    }
}
