package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * A shard moves between workers A and B during a request to a server that lists only worker C. If the transaction has
 * read the shard without holding it, Citus commits it and loses its writes, without an error. A receive reads and then
 * writes, so a message could get two holders, or a dead letter could be lost. An uncommitted move lets reads through
 * and blocks writes, so it halts the transaction at exactly that point.
 *
 * <p>To reproduce the bug in {@code psql} (Citus 13.2, PostgreSQL 15), use a coordinator and three workers with
 * {@code wal_level = logical}:
 *
 * <pre>{@code
 * -- On the coordinator. The only shard goes to the first worker, worker-a
 * CREATE TABLE item (id int PRIMARY KEY);
 * SELECT create_distributed_table('item', 'id', shard_count => 1);
 * -- On worker-c
 * BEGIN;
 * SELECT * FROM item WHERE id = 1;
 * -- On the coordinator. The move does not wait for the open transaction
 * SELECT citus_move_shard_placement(
 *     get_shard_id_for_distribution_column('item', 1), 'worker-a', 5432, 'worker-b', 5432);
 * -- On worker-c. Both statements succeed
 * INSERT INTO item VALUES (1);
 * COMMIT;
 * -- On the coordinator. This returns 0: the row is in the old copy on worker-a, which Citus soon drops
 * SELECT count(*) FROM item;
 * }</pre>
 *
 * <p>The row is also lost with {@code shard_transfer_mode => 'block_writes'}. It survives if the transaction runs on
 * the coordinator, worker-a or worker-b, or does not read first. It also survives if the transaction starts with
 * {@code DELETE FROM item WHERE id = 1}, which matches nothing, because the move then waits for the commit. That is how
 * {@code ShardHoldingTemplate} holds a shard.
 */
@Slow
class CitusShardMoveIT {

    private static final int VISIBILITY_SECONDS = (int) SqsQueue.VISIBILITY_TIMEOUT.toSeconds();

    private static CitusCluster citus;
    private static CitusCluster.Node workerA;
    private static CitusCluster.Node workerB;
    private static CitusCluster.Node workerC;
    private static TestDatabase database;
    private static Node server;

    @BeforeAll
    static void start() {
        citus = CitusCluster.get();
        workerA = citus.workers().get(0);
        workerB = citus.workers().get(1);
        workerC = citus.workers().get(2);
        database = citus.newPlainDatabase();
        citus.install(database, List.of(workerA, workerB, workerC));
        database.jdbc()
                .queryForList(
                        "SELECT citus_set_node_property(?, ?, 'shouldhaveshards', false)",
                        workerC.host(),
                        workerC.port());
        server = Node.start(
                database,
                Stream.concat(Stream.of(Node.NO_TIMEOUTS), Stream.of("polyqueue.database.nodes=" + workerC.address()))
                        .toArray(String[]::new));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SqsQueue.STANDARD, SqsQueue.FIFO})
    void anSqsMessageHasOneHolderAndStaysDeleted(String suffix) {
        SqsQueue queue = server.createQueue(suffix).send("once");

        Message message = duringMove(queue.name(), queue::receiveOne);
        assertThat(queue.receive()).as("a second receive").isEmpty();

        runDuringMove(queue.name(), () -> queue.delete(message));
        assertThat(queue.size()).isZero();
    }

    @Test
    void anOciMessageHasOneHolderAndStaysDeleted() {
        var queue = server.oci().queue(settings -> settings.visibilityInSeconds(VISIBILITY_SECONDS));
        String name = queue.id().substring(queue.id().lastIndexOf('.') + 1);
        queue.put("once");

        String receipt = duringMove(name, queue::one).getReceipt();
        assertThat(queue.contents()).as("a second receive").isEmpty();

        runDuringMove(name, () -> queue.delete(receipt));
        assertThat(queue.counts()).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOciFifoChannelHasOneHolderAndItsMessageStaysDeleted(boolean filtered) {
        FifoQueue queue = FifoQueue.create(
                server.server(), FifoQueue.newAccount(), "'visibilityInSeconds':" + VISIBILITY_SECONDS);
        String name = queue.id().substring(queue.id().lastIndexOf('.') + 1);
        queue.put("a", "once");

        FifoQueue.Received message =
                duringMove(name, () -> filtered ? queue.get("a") : queue.get()).get(0);
        queue.assertBusy("a");

        runDuringMove(name, () -> queue.delete(message));
        assertThat(queue.counts("")).containsOnly(0);
    }

    @Test
    void anMnsMessageHasOneHolderAndStaysDeleted() {
        var queue = server.mns().queue(settings -> settings.setVisibilityTimeout((long) VISIBILITY_SECONDS));
        queue.put("once");

        String handle = duringMove(queue.name(), queue::one).getReceiptHandle();
        assertThat(queue.pop()).as("a second receive").isNull();

        runDuringMove(queue.name(), () -> queue.delete(handle));
        assertThat(queue.counts()).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {SqsQueue.STANDARD, SqsQueue.FIFO})
    void aDeadLetterLeavesItsMovingSource(String suffix) {
        SqsQueue source = server.createQueue(suffix);
        SqsQueue deadLetters = deadLetterQueueInAnotherShard(source);
        source.release(source.send("poison").receiveOne());

        runDuringMove(source.name(), () -> assertThat(source.receive()).isEmpty());

        assertThat(List.of(source.size(), deadLetters.size())).containsExactly(0, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {SqsQueue.STANDARD, SqsQueue.FIFO})
    void aDeadLetterReachesAMovingQueueThatTheSameBatchHasRead(String suffix) {
        SqsQueue source = server.createQueue(suffix);
        SqsQueue deadLetters = deadLetterQueueInAnotherShard(source);
        Message poison = source.send("poison").receiveOne();
        String table = suffix.equals(SqsQueue.FIFO) ? "fifo_delivery" : "delivery";

        runDuringMove(deadLetters.name(), () -> {
            CompletableFuture<?> requests;
            // While the writer waits for this lock, both receives line up for its next batch.
            try (HeldLock lock = HeldLock.on(database, table + " WHERE queue_id = " + idOf(source.name()))) {
                requests = CompletableFuture.allOf(
                        lock.block(() -> {
                            source.release(poison);
                            return true;
                        }),
                        enqueue(deadLetters::receive),
                        enqueue(source::receive));
            }
            Background.result("the responses", requests);
        });

        assertThat(List.of(source.size(), deadLetters.size())).containsExactly(0, 1);
    }

    /** Moves a queue's shard, and commits the move once the request is waiting for it. */
    private static <T> T duringMove(String queue, Supplier<T> request) {
        CitusCluster.dropOrphanedShards(database);
        CitusCluster.Node from = citus.workerOf(database, queue);
        CitusCluster.Node to = from.equals(workerA) ? workerB : workerA;
        try (HeldLock move = new HeldLock(
                database,
                "SELECT citus_move_shard_placement(%d, '%s', %d, '%s', %d, 'block_writes')"
                        .formatted(shardOf(queue), from.host(), from.port(), to.host(), to.port()))) {
            CompletableFuture<T> response = Background.call(request);
            Sql.awaitBackend(citus.on(workerC, database.name()), "wait_event = 'advisory'");
            move.commit();
            return Background.result("the response", response);
        }
    }

    private static void runDuringMove(String queue, Runnable request) {
        duringMove(queue, () -> {
            request.run();
            return true;
        });
    }

    private static CompletableFuture<?> enqueue(Runnable request) {
        double before = waitingRequests();
        CompletableFuture<?> response = Background.run(request);
        await("the request to wait for a batch").until(() -> waitingRequests() > before);
        return response;
    }

    private static double waitingRequests() {
        return server.server().bean(MeterRegistry.class).get("polyqueue.batch.waiting.requests").gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    private static SqsQueue deadLetterQueueInAnotherShard(SqsQueue source) {
        return Stream.generate(source::addDeadLetterQueue)
                .limit(100)
                .filter(queue -> shardOf(queue.name()) != shardOf(source.name()))
                .findFirst()
                .orElseThrow();
    }

    private static long idOf(String queue) {
        return database.jdbc().queryForObject("SELECT id FROM queue WHERE name = ?", Long.class, queue);
    }

    private static long shardOf(String queue) {
        return database.jdbc()
                .queryForObject("SELECT get_shard_id_for_distribution_column('delivery', ?)", Long.class, idOf(queue));
    }
}
