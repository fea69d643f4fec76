package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.OutdatedCacheIT.unannounced;
import static dev.polyqueue.resilience.RawCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** One server pauses a queue, and the other one hears nothing of it. */
@Slow
@UsesServerPair
class PauseTwoServersIT {

    private static final AtomicLong ACCOUNTS = new AtomicLong(139_400_000_000L);

    private final String account = Long.toString(ACCOUNTS.incrementAndGet());
    private final RawCalls operator = new RawCalls(ServerPair.first().url());
    private final Sns outdated = Sns.on(ServerPair.second(), account);

    @AfterEach
    void deleteAccount() {
        ok(operator.request("/_polyqueue/accounts/" + account).DELETE());
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void sqs(String name) {
        Map<String, String> attributes =
                name.endsWith(".fifo") ? Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true") : Map.of();
        String queue = outdated.sqs
                .createQueue(request -> request.queueName(name).attributesWithStrings(attributes))
                .queueUrl();
        outdated.sqs.sendMessage(
                request -> request.queueUrl(queue).messageBody("order").messageGroupId("a"));

        assertHeldBack(
                pause(name, account),
                () -> outdated.sqs
                        .receiveMessage(request -> request.queueUrl(queue))
                        .messages()
                        .size());
    }

    @Test
    void oci() {
        FifoQueue queue =
                FifoQueue.create(ServerPair.second(), account, "'fifoConfig':{'isContentBasedDedupEnabled':'TRUE'}");
        queue.put("a", "order");

        assertHeldBack(
                pause("orders", account),
                () -> queue.get("a").isEmpty() ? queue.get().size() : 1);
    }

    @Test
    void mns() {
        TestQueue queue = Mns.on(ServerPair.second()).queue();
        queue.put("order");

        assertHeldBack(pause(queue.name(), "default"), () -> queue.pop() == null ? 0 : 1);
    }

    /** @param receive counts what a receive gets from the second server, where one message waits */
    private void assertHeldBack(HttpRequest.Builder pause, IntSupplier receive) {
        unannounced(() -> {
            ok(pause);
            assertThat(receive.getAsInt()).isZero();
            ok(pause.DELETE());
        });
        await().until(() -> receive.getAsInt() == 1);
    }

    @Test
    void aPauseWaitsUntilTheOtherServersTriggerHasHeardOfIt() {
        try (FunctionEndpoint endpoint = FunctionEndpoint.notStarted()) {
            String file = """
                    sqs: {queues: [{name: orders, region: %2$s}]}
                    lambda: {functions: [{name: bill, region: %2$s, endpoint: "%1$s", triggers: [{queue: orders}]}]}
                    """.formatted(endpoint.url(), Sns.REGION);
            ok(operator.request("/_polyqueue/accounts/" + account)
                    .header("Content-Type", "application/json")
                    .PUT(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(Map.of("queues", file)))));
            await().until(
                            () -> { // a server holds one batch for a function that it cannot reach
                                outdated.sqs.sendMessage(request ->
                                        request.queueUrl(outdated.url("orders")).messageBody("order"));
                                return List.of(ServerPair.first(), ServerPair.second()).stream()
                                        .allMatch(server -> ok(new RawCalls(server.url())
                                                        .request("/_polyqueue/queues/orders?account=" + account))
                                                .contains("\"failure\""));
                            });

            CompletableFuture<String> paused = new CompletableFuture<>();
            unannounced(() -> {
                paused.completeAsync(() -> ok(pause("orders", account)), Background::run);
                await().until(() -> number("SELECT count(*) FROM running_server WHERE answered < asked") > 0);
                assertThat(paused).isNotDone();
            });
            Background.result("the pause", paused);
            String receives = "SELECT sum(receive_count) FROM message WHERE account = '" + account + "'";
            await().until(() -> number(receives) == 0);
            endpoint.start();

            ok(pause("orders", account).DELETE());
            assertThat(endpoint.awaitInvocations(1).getFirst().records())
                    .map(record ->
                            record.at("/attributes/ApproximateReceiveCount").asString())
                    .containsOnly("1");
        }
    }

    private HttpRequest.Builder pause(String queue, String owner) {
        return operator.request("/_polyqueue/queues/" + queue + "/pause?account=" + owner)
                .PUT(BodyPublishers.noBody());
    }

    private static long number(String query) {
        return ServerPair.first().database().jdbc().queryForObject(query, Long.class);
    }
}
