package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.QueueMeta;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.queue.QueueAttributes;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesServerPair;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.model.Subscription;

/** Two nodes on one database: what one does, the other sees. */
@Slow
@UsesServerPair
class TwoNodesIT {

    private static final int ROUNDS = 10;
    private static final int SOURCES = 30;

    private static TestServer serverA;
    private static TestServer serverB;
    private static TestServer silentServer;
    private static EngineFixture a;
    private static EngineFixture b;
    private static EngineFixture silent;

    @BeforeAll
    static void start() {
        serverA = ServerPair.first();
        serverB = ServerPair.second();
        silentServer = TestServer.on(serverA.database(), "polyqueue.cluster.notifications=false");
        a = new EngineFixture(serverA);
        b = new EngineFixture(serverB);
        silent = new EngineFixture(silentServer);
    }

    @AfterAll
    static void stop() {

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
    void aMessageFromAnotherNodeCostsNothingForReceiversOnOtherChannels() {
        Queue queue = a.channelled(0);
        List<CompletableFuture<List<Delivery>>> bystanders = IntStream.range(0, 100)
                .mapToObj(n -> longPoll(queue, Channel.named("idle-" + n)))
                .toList();
        Channel busy = Channel.named("busy");

        List<String> transactions = TransactionLog.of(serverB, () -> {
            for (int i = 0; i < ROUNDS; i++) { // the jobs are paused, so only a notification can end the wait
                CompletableFuture<List<Delivery>> waiting = longPoll(queue, busy);
                get(a.messages.send(queue, List.of(NewMessage.inChannel(bytes("hello"), Attributes.NONE, busy))));
                assertThat(bodies(get(waiting))).containsExactly("hello");
            }
        });

        assertThat(transactions).hasSizeLessThan(10 * ROUNDS);
        assertThat(bystanders).noneMatch(CompletableFuture::isDone);
        a.queues.delete(queue.key());
    }

    /** Returns when its first claim has found nothing. */
    private static CompletableFuture<List<Delivery>> longPoll(Queue queue, Channel channel) {
        LongFunction<CompletableFuture<List<Delivery>>> receive = wait -> b.messages.receive(
                new Receive(queue, queue.primary(), channel, 1, Receive.ANY_SIZE, 600_000, wait, () -> true, null));
        CompletableFuture<List<Delivery>> waiting = receive.apply(600_000);
        assertThat(get(receive.apply(0))).isEmpty();
        return waiting;
    }

    @Test
    void aListingWithCountsTakesAFewTransactionsAndNoReadThread() {
        String prefix = createMnsQueuesWithDeadLetters("listed");
        MNSClient mns = Mns.client(serverB.url(), SignVersion.V2);
        mns.getQueueRef(prefix + "-0").putMessage(new Message("counted"));
        assertThat(mns.listQueue(prefix, null, 1_000).getResult())
                .hasSize(2 * SOURCES)
                .filteredOn(queue -> queue.getActiveMessages() > 0)
                .extracting(QueueMeta::getQueueName)
                .containsExactly(prefix + "-0");

        List<String> transactions = TransactionLog.of(serverB, () -> mns.listQueue(prefix, null, 1_000));

        assertThat(transactions).hasSizeLessThan(10).noneMatch(thread -> thread.startsWith("read"));
        mns.close();
    }

    @Test
    void aNewQueueDoesNotMakeAnotherNodeReadAllDeadLetterRoutesAgain() {
        createMnsQueuesWithDeadLetters("routed");
        Queue unrelated = b.create(Provider.ALIBABA, QueueKind.STANDARD, UnaryOperator.identity());
        Runnable round = () -> {
            a.standard();
            b.queues.refresh();
            b.receive(unrelated, 1);
        };
        TransactionLog.of(serverB, round); // reads the routes, while no scheduled refresh can interfere
        Statistics hibernate = serverB.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        hibernate.setStatisticsEnabled(true);

        List<String> transactions =
                TransactionLog.of(serverB, () -> IntStream.range(0, ROUNDS).forEach(n -> round.run()));

        assertThat(transactions).hasSizeLessThan(10 * ROUNDS);
        assertThat(hibernate.getEntityLoadCount())
                .as("queues and consumer groups read")
                .isLessThan(SOURCES);
    }

    /** Gives each source its own dead-letter queue, and returns the prefix of their names. */
    private static String createMnsQueuesWithDeadLetters(String prefix) {
        for (int i = 0; i < SOURCES; i++) {
            createMnsQueue(prefix + "-dead-" + i, null);
            createMnsQueue(prefix + "-" + i, new Redrive(prefix + "-dead-" + i, 3));
        }
        b.queues.refresh();
        return prefix;
    }

    private static void createMnsQueue(String name, @Nullable Redrive redrive) {
        QueueKey key = new QueueKey(Provider.ALIBABA, Mns.ACCOUNT, "cn-local", name);
        QueueDefinition defaults = new QueueAttributes(null, null, null, null, null, null).definition();
        a.queues.create(new QueueDraft(
                key,
                QueueKind.STANDARD,
                defaults.withSettings(defaults.settings().withRedrive(redrive))));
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
    void twentyIdenticalSnsRequestsOnTwoNodesCreateOneTopicAndOneSubscription() {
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
