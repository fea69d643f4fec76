package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import tools.jackson.databind.JsonNode;

/** What a response says is on disk before it is sent: a receive as well as a send. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot pause a process")
@Order(1)
@Slow
class DurabilityIT {

    private static CrashablePostgres postgres;

    @BeforeAll
    static void start() {
        postgres = new CrashablePostgres();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {SqsQueue.STANDARD, SqsQueue.FIFO})
    void aReceiveSurvivesADatabaseCrash(String suffix) {
        TestDatabase database = postgres.newDatabase();
        try (TcpProxy network = TcpProxy.to(database);
                Node node = Node.start(network.route(database))) {
            SqsQueue queue = node.createQueue(suffix).send("held");

            Message held = postgres.crashAfter(() -> {
                Message message = queue.receiveOne();
                network.silenceAll(); // so that only the database can remember the receive
                return message;
            });

            try (Node other = Node.start(database)) {
                assertInFlight(queue.through(other.sqs()), held);
            } finally {
                network.resume();
            }
        }
    }

    @Test
    void receivesSurviveKillingTheServer() {
        TestDatabase database = postgres.newDatabase();
        Map<SqsQueue, Message> held = new HashMap<>();
        FifoQueue oci;
        JsonNode accepted;
        List<FifoQueue.Received> batch;
        try (TcpProxy network = TcpProxy.to(database);
                ServerProcess server = ServerProcess.start(network.route(database));
                SqsClient sqs = Clients.sqs(server.url())) {
            List<SqsQueue> queues = Stream.of(SqsQueue.STANDARD, SqsQueue.FIFO)
                    .map(suffix -> SqsQueue.create(sqs, suffix))
                    .toList();
            queues.forEach(SqsQueue::receive); // a server that knows of consumers might keep messages ready for them
            queues.forEach(queue -> queue.send("held"));
            oci = FifoQueue.create(
                    server, "'visibilityInSeconds':3600", "'fifoConfig':{'deduplicationWindowSeconds':3600}");
            accepted = oci.put("a", "1", "2", "3").get(0);

            queues.forEach(queue -> held.put(queue, queue.receiveOne()));
            batch = oci.get(2);
            oci.hide(batch.get(0), 0).ok();
            network.silenceAll();
            server.kill9();
        }

        try (Node successor = Node.start(database)) {
            held.forEach((queue, message) -> assertInFlight(queue.through(successor.sqs()), message));

            FifoQueue fifo = oci.on(successor.server());
            fifo.assertBusy("a");
            assertThat(fifo.get()).isEmpty();
            JsonNode repeated = fifo.put("a", "1").get(0);
            assertThat(repeated.get("isDeduplicated").booleanValue()).isTrue();
            assertThat(repeated.get("id")).isEqualTo(accepted.get("id"));
            assertThat(fifo.delete(batch.get(1))).isEqualTo(204);
            assertThat(FifoQueue.contents(fifo.get("a"))).containsExactly("1", "3");
        }
    }

    @Test
    void aSendSurvivesACrashOfADatabaseThatDefaultsToAsynchronousCommits() {
        TestDatabase database = postgres.newDatabase();
        Sql.setDefault(database, "synchronous_commit = off");
        try (Node node = Node.start(database)) {
            SqsQueue queue = node.createQueue(SqsQueue.STANDARD);
            Sql.run(database, "CHECKPOINT");

            postgres.crashAfter(() -> queue.send("acknowledged"));

            assertThat(Clients.visibleAfterOutage(node.sqs(), queue.url())).isOne();
        }
    }

    private static void assertInFlight(SqsQueue queue, Message held) {
        assertThat(queue.receive()).as("messages that a second consumer gets").isEmpty();

        queue.release(held);

        Message again = queue.receiveOne();
        assertThat(again.messageId()).isEqualTo(held.messageId());
        assertThat(SqsQueue.receiveCount(again)).isEqualTo(2);
    }
}
