package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.platform.metrics.DepthCache;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** A slow spell makes things late. It fails no check early, and leaves no stale number behind. */
@Extended
class SlowDatabaseIT {

    private static TestDatabase database;
    private static TcpProxy network;
    private static TestServer server;

    @BeforeAll
    static void start() {
        String keys = TestUsers.keysFile("""
                sqs:
                  - {id: "111111111111", account: "111111111111", secret: secret, maxMessages: 1}
                  - {id: "222222222222", account: "222222222222", secret: secret}
                  - {id: "333333333333", account: "333333333333", secret: secret}
                """);
        database = TestPostgres.newDatabase();
        network = TcpProxy.to(database);
        server = TestServer.on(network.route(database), keys);
    }

    @AfterAll
    static void stop() {
        server.close();
        network.close();
    }

    @Test
    void aCheckHasItsWholeTimeoutForTheQueriesAfterItsWait() {
        TestAccount account = TestAccount.on(server, "222222222222").asOperator();
        String queue = account.createQueue("orders");
        CompletableFuture<Reply> check = account.begin("GET", "events?queue=orders&type=sent&exactly=1&wait=2m", "");
        await().until(() -> server.bean(History.class).hasListeners(account.number));

        CompletableFuture<Void> spell = new CompletableFuture<>();
        try {
            StalledChecksIT.occupy(server.bean("accountExecutor", ThreadPoolExecutor.class), spell);
            account.sqs.sendMessageBatch(batch -> batch.queueUrl(queue)
                    .entries(
                            first -> first.id("a").messageBody("a"),
                            second -> second.id("b").messageBody("b")));
            failure(account.get("queues/orders/idle?wait=1s"), 503, "Unavailable");
        } finally {
            spell.complete(null);
        }

        assertThat(failure(check.join(), 409, "UnexpectedEvent")).contains("but found 2");
    }

    @Test
    void aCheckOutlastsATransactionThatTimesOutAndDoesNotBlameTheApplication() {
        TestAccount account = TestAccount.on(server, "333333333333").asOperator();
        String queue = account.createQueue("orders", Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "600"));
        account.send(queue, "order");
        Message held = account.receive(queue).get(0);

        List<CompletableFuture<Reply>> checks;
        try (HeldLock spell = new HeldLock(database, "LOCK TABLE delivery")) {
            checks = Stream.of("queues/orders/idle?", "events?queue=orders&type=sent&exactly=1&settle=14s&")
                    .map(check -> account.begin("GET", check + "wait=2m", ""))
                    .toList();
            await().until(() -> server.bean(History.class).hasListeners(account.number));
            assertThat(failure(account.get("queues/orders/idle?wait=15s"), 503, "Unavailable"))
                    .containsIgnoringCase("database");
        }
        failure(account.get("queues/orders/idle?wait=2s"), 408, "Timeout");
        account.delete(queue, held);

        assertThat(checks)
                .allSatisfy(check ->
                        assertThat(check.join().status()).as("%s", check.join()).isEqualTo(200));
    }

    @Test
    void quotasGaugesAndTheConsoleCatchUpAfterASlowCount() {
        TestAccount account = TestAccount.on(server, "111111111111").asOperator();
        String queue = account.createQueue("limited");
        account.send(queue, "order");
        TestAccount unlimited = TestAccount.on(server, "222222222222").asOperator();
        String charted = unlimited.createQueue("charted");
        network.delayResponses(Duration.ofMillis(800));
        try {
            long slowSince = server.bean(Clock.class).now();
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> server.bean(DepthCache.class)
                            .snapshot(Duration.ZERO)
                            .filter(counted -> counted.at() > slowSince)
                            .isPresent());
        } finally {
            network.delayResponses(Duration.ZERO);
        }
        unlimited.send(charted, "sent long before the next count");
        await().untilAsserted(() -> assertThatThrownBy(() -> account.send(queue, "over the quota"))
                .isInstanceOfSatisfying(
                        SqsException.class,
                        refusal -> assertThat(refusal.isThrottlingException()).isTrue()));
        await().until(() -> listed(account, "visible") > 0 && listed(account, "secondsSinceCount") > 0);

        account.sqs.purgeQueue(request -> request.queueUrl(queue));

        // A hundred times that count's duration would be at least five minutes
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> listed(account, "visible") == 0);
        assertThat(Http.send(Http.request(server.url() + "/actuator/prometheus")
                                .header("Authorization", TestUsers.basic(TestUsers.VIEWER)))
                        .body())
                .containsPattern("polyqueue_queue_messages\\{.*\"limited\".*\"visible\".*} 0");
        await().until(() -> catchThrowable(() -> account.send(queue, "within the quota")) == null);
        await().untilAsserted(() -> assertThat(
                        unlimited.get("queues/charted/activity").at("/latest/messages"))
                .last()
                .hasToString("1"));
    }

    private static int listed(TestAccount account, String field) {
        return account.get("queues").at("/queues/0/" + field).asInt(-1);
    }
}
