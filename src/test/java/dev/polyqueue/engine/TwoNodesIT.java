package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.model.Subscription;

/** Two nodes on one database: what one does, the other sees. */
@Slow
class TwoNodesIT {

    private static TestServer serverA;
    private static TestServer serverB;
    private static TestServer silentServer;
    private static EngineFixture a;
    private static EngineFixture b;
    private static EngineFixture silent;

    @BeforeAll
    static void start() {
        TestDatabase database = TestPostgres.newDatabase();
        serverA = TestServer.on(database);
        serverB = TestServer.on(database);
        silentServer = TestServer.on(database, "polyqueue.cluster.notifications=false");
        a = new EngineFixture(serverA);
        b = new EngineFixture(serverB);
        silent = new EngineFixture(silentServer);
    }

    @AfterAll
    static void stop() {
        serverA.close();
        serverB.close();
        silentServer.close();
    }

    @Test
    void aMessageWakesALongPollOnAnotherNode() {
        Queue queue = a.standard();
        CompletableFuture<List<Delivery>> waiting = b.receiving(queue, 1, 30_000, 20_000);
        a.send(queue, "over there");
        assertThat(bodies(get(waiting))).containsExactly("over there");
    }

    @Test
    void aLongPollFindsMessagesOfOtherNodesWithoutNotifications() {
        Queue queue = a.fifo();
        CompletableFuture<List<Delivery>> waiting = silent.receiving(queue, 1, 30_000, 20_000);
        a.sendFifo(queue, "g", "d", "polled");
        assertThat(bodies(get(waiting))).containsExactly("polled");
    }

    @Test
    void aReceiptHandleIsValidOnAllNodes() {
        Queue queue = a.standard();
        a.send(queue, "x");
        // Waits, because the clocks of two nodes may differ by milliseconds.
        Delivery delivery = get(b.receiving(queue, 1, 30_000, 20_000)).get(0);
        assertThat(a.change(queue, delivery.receipt(), 60_000, ReceiptRule.ANY).outcome())
                .isEqualTo(Outcome.DONE);
        assertThat(b.delete(queue, delivery.receipt(), ReceiptRule.ANY)).isEqualTo(Outcome.DONE);
    }

    @Test
    void aSendSucceedsThoughAnotherNodeHasJustChangedTheQueue() {
        Queue queue = a.standard();
        assertThat(silent.queues.find(queue.key())).contains(queue); // now it is cached
        a.queues.purge(queue.key());

        get(silent.messages.onCurrentQueue(() -> silent.messages.send(
                silent.queues.find(queue.key()).orElseThrow(),
                List.of(NewMessage.standard(EngineFixture.bytes("kept"), Attributes.NONE, 0)))));

        assertThat(bodies(get(b.receiving(a.queues.find(queue.key()).orElseThrow(), 1, 30_000, 20_000))))
                .containsExactly("kept");
    }

    @Test
    void twentyEqualRequestsToSnsOnTwoNodesGiveOneTopicAndOneSubscription() {
        List<Sns> nodes = List.of(Sns.on(serverA, "350000000003"), Sns.on(serverB, "350000000003"));
        String queue = nodes.get(0).queue();
        ExecutorService threads = Executors.newFixedThreadPool(20);
        try {
            List<CompletableFuture<String>> answers = IntStream.range(0, 20)
                    .mapToObj(i -> nodes.get(i % 2))
                    .map(sns -> CompletableFuture.supplyAsync(
                            () -> sns.subscribe(sns.topic("raced", Map.of()), "sqs", queue, Map.of()), threads))
                    .toList();

            List<String> arns =
                    answers.stream().map(CompletableFuture::join).distinct().toList();

            assertThat(nodes.get(0).client.listTopics().topics()).hasSize(1);
            assertThat(nodes.get(1).client.listSubscriptions().subscriptions())
                    .extracting(Subscription::subscriptionArn)
                    .hasSize(1)
                    .isEqualTo(arns);
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void subscribingToSnsAgainNoticesThatAnotherNodeHasJustUnsubscribed() {
        Sns first = Sns.on(serverA, "350000000004");
        Sns second = Sns.on(serverB, "350000000004");
        String topic = first.topic();
        String arn = first.subscribe(topic, "sms", "1", Map.of());
        first.publish(topic, "now it is cached");

        second.client.unsubscribe(request -> request.subscriptionArn(arn));

        assertThat(first.subscribe(topic, "sms", "1", Map.of())).isNotEqualTo(arn);
    }

    @Test
    void nodesNoticeWithinSecondsThatAQueueWasPurgedOrDeleted() {
        Queue queue = a.standard();
        assertThat(b.queues.find(queue.key())).isPresent();
        CompletableFuture<List<Delivery>> waiting = b.receiving(queue, 1, 30_000, 20_000);
        Queue purged = a.queues.purge(queue.key()).orElseThrow();
        await().atMost(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(
                                b.queues.find(queue.key()).orElseThrow().primary())
                        .isEqualTo(purged.primary()));
        a.send(purged, "after the purge");
        assertThat(bodies(get(waiting))).containsExactly("after the purge");

        a.queues.delete(queue.key());
        await().atMost(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(b.queues.find(queue.key())).isEmpty());
    }
}
