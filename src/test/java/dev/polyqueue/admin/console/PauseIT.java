package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Pausing and resuming through the console's API, as the SDKs see it. */
class PauseIT {

    private static final String GROUPS = """
            oci:
              compartmentId: shop
              queues:
                - displayName: orders
                  deadLetterQueueDeliveryCount: 1
                  capabilities: [{type: CONSUMER_GROUPS}]
                  consumerGroups: [{displayName: billing}%s]""";

    private final TestServer server = TestServer.shared();
    private final ConsoleClient client = new ConsoleClient(server);

    @AfterEach
    void deleteAccount() {
        client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of());
    }

    @Test
    void anSqsLongPollWaitsUntilTheQueueIsResumed() {
        String queue = client.createQueue("orders");
        assertThat(pause("/orders/pause", "")).hasToString("[{}]");
        client.send(queue, "waiting");
        assertThat(client.receive(queue, 10)).isEmpty();

        CompletableFuture<List<Message>> poll = Background.call(() -> client.sqs
                .receiveMessage(request -> request.queueUrl(queue)
                        .waitTimeSeconds(20)
                        .messageSystemAttributeNames(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT))
                .messages());
        await().until(() ->
                server.bean(ReceiverRegistry.class).waitingIn(client.account).size() == 1);
        assertThat(resume("/orders/pause")).isEmpty();

        assertThat(Background.result("the long poll", poll))
                .singleElement()
                .satisfies(message -> assertThat(message.attributes())
                        .containsEntry(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "1"));
    }

    @Test
    void anMnsQueueAcceptsMessagesButDeliversNone() {
        var queue = Mns.shared().queue();
        String path = "/" + queue.name() + "/pause?account=default";
        pause(path, "{}");
        queue.put("waiting");

        assertThat(queue.pop()).isNull();
        resume(path);
        assertThat(queue.one().getDequeueCount()).isOne();
    }

    @Test
    void oneConsumerGroupIsPausedWithoutTheOthersAndLosesNothing() {
        TestQueue queue = ociQueue();
        assertThat(pause("/orders/pause?group=billing", "{}").at("/0/groupName").asString())
                .isEqualTo("billing");
        queue.put("order");

        assertThat(queue.contents()).containsExactly("order");
        assertThat(get(queue, "billing")).isEmpty();
        resume("/orders/pause?group=billing");
        assertThat(get(queue, "billing")).containsExactly("order");
    }

    @Test
    void aQueuesPauseCoversNewGroupsButNoDeadLettersAndEndsNoOtherPause() {
        TestQueue queue = ociQueue();
        queue.put("dead");
        String receipt = queue.one().getReceipt();
        pause("/orders/pause?group=billing", "{}");
        pause("/orders/pause", "{'duration': '1h'}");
        client.declare(GROUPS.formatted(", {displayName: audit}"));
        queue.update(receipt, 0);
        queue.put("new");

        assertThat(queue.contents()).isEmpty();
        assertThat(get(queue, "audit")).isEmpty();
        assertThat(queue.deadLetters().contents()).containsExactly("dead");
        assertThat(client.status("DELETE", "/orders/pause?group=billing")).isEqualTo(409);

        assertThat(resume("/orders/pause").findValuesAsString("groupName")).containsExactly("billing");
        assertThat(get(queue, "audit")).containsExactly("new");
        assertThat(get(queue, "billing")).isEmpty();
    }

    @Test
    void aQueueAndItsOnlyConsumerGroupHaveOnePause() {
        client.createQueue("orders");

        assertThat(pause("/orders/pause?group=primary", "{}")).hasToString("[{}]");
        assertThat(resume("/orders/pause")).isEmpty();
        pause("/orders/pause", "{}");
        assertThat(resume("/orders/pause?group=primary")).isEmpty();
    }

    @Test
    void aTimedPauseFollowsTheAccountsClockAndCanBeRepeated() {
        String queue = client.createQueue("orders");
        client.clock("freeze", "");
        client.send(queue, "waiting");
        Instant end = time("/now", client.get("/orders")).plus(Duration.ofHours(1));

        JsonNode first = pause("/orders/pause", "{'duration': '1h'}");
        assertThat(time("/0/until", first)).isEqualTo(end);
        client.clock("advance", "{\"by\": \"59m\"}");
        assertThat(pause("/orders/pause", "{'until': '" + end + "'}")).isEqualTo(first);
        assertThat(client.read("/queues").at("/queues/0/pauses")).isEqualTo(first);
        assertThat(client.receive(queue, 1)).isEmpty();

        client.clock("advance", "{\"by\": \"1m\"}");
        assertThat(client.get("/orders").at("/pauses")).isEmpty();
        assertThat(client.receive(queue, 1)).hasSize(1);
        assertThat(resume("/orders/pause")).isEmpty();
    }

    @Test
    void aPauseKeepsItsRemainingTimeWhenTheClockReturnsToRealTime() {
        String ended = client.createQueue("ended");
        client.createQueue("orders");
        client.send(ended, "waiting");
        pause("/ended/pause", "{'duration': '1h'}");
        client.clock("advance", "{\"by\": \"1d\"}");
        pause("/orders/pause", "{'duration': '1h'}");

        client.request("DELETE", "/_polyqueue/clock?account=" + client.account, Map.of());

        assertThat(client.receive(ended, 1)).hasSize(1);
        JsonNode orders = client.get("/orders");
        assertThat(Duration.between(time("/now", orders), time("/pauses/0/until", orders)))
                .isBetween(Duration.ofMinutes(50), Duration.ofMinutes(61));
    }

    @Test
    void aPauseIsInvisibleToClientsAndSurvivesAQueueFileAndAPurgeButNoReset() {
        client.declare("sqs: {queues: [{name: orders}]}");
        String queue = client.urlOf("orders");
        client.clock("advance", "{\"by\": \"1m\"}");
        Map<QueueAttributeName, String> before = attributes(queue);
        pause("/orders/pause", "{}");
        assertThat(attributes(queue)).isEqualTo(before);

        client.declare("sqs: {queues: [{name: orders, VisibilityTimeout: 77}]}");
        client.sqs.purgeQueue(request -> request.queueUrl(queue));
        client.send(queue, "waiting");
        assertThat(attributes(queue)).containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "77");
        assertThat(client.receive(queue, 1)).isEmpty();

        client.sendJson("POST", "/_polyqueue/reset?account=" + client.account, "");
        client.send(queue, "the next test's");
        assertThat(client.get("/orders").at("/pauses")).isEmpty();
        assertThat(client.receive(queue, 1)).hasSize(1);
    }

    @Test
    void aGroupsPauseSurvivesItsPurge() {
        TestQueue queue = ociQueue();
        pause("/orders/pause?group=billing", "{}");

        assertThat(client.status("POST", "/orders/purge?group=billing")).isEqualTo(204);
        queue.put("order");

        assertThat(get(queue, "billing")).isEmpty();
    }

    @Test
    void aTriggerReturnsTheBatchThatItIsCollectingAndUsesNoAttempt() {
        try (FunctionEndpoint endpoint = new FunctionEndpoint()) {
            client.declare("""
                    sqs: {queues: [{name: orders}]}
                    lambda:
                      functions:
                        - name: billing
                          endpoint: %s
                          triggers: [{queue: orders, BatchSize: 2, MaximumBatchingWindowInSeconds: 300}]
                    """.formatted(endpoint.url()));
            String queue = client.urlOf("orders");
            client.clock("freeze", "");
            client.send(queue, "collected");
            await().until(() -> client.listed("state", "/orders/messages").equals(List.of("inFlight")));

            pause("/orders/pause", "{'duration': '1h'}");
            client.send(queue, "completes the batch");
            await().until(() -> client.listed("state", "/orders/messages").equals(List.of("visible", "visible")));
            client.clock("advance", "{\"by\": \"59m\"}");
            assertThat(endpoint.invocations()).isEmpty();

            client.clock("advance", "{\"by\": \"1m\"}");
            assertThat(endpoint.awaitInvocations(1).getFirst().records())
                    .map(record ->
                            record.at("/attributes/ApproximateReceiveCount").asString())
                    .containsExactly("1", "1");
        }
    }

    @Test
    void aFaultsDuplicateWaitsToo() {
        String queue = client.createQueue("orders");
        client.sendJson(
                "POST",
                "/_polyqueue/faults?account=" + client.account,
                "{\"action\": \"ReceiveMessage\", \"duplicate\": true}");
        client.send(queue, "twice");
        assertThat(client.receive(queue, 1)).hasSize(1);

        pause("/orders/pause", "{}");
        assertThat(client.receive(queue, 1)).isEmpty();
        resume("/orders/pause");
        assertThat(client.receive(queue, 1)).hasSize(1);
    }

    @Test
    void aFailedCheckSaysWhatIsPaused() {
        ociQueue();
        client.createQueue("mails");
        client.clock("freeze", "");
        String check = "/_polyqueue/events?type=deleted&queue=mails&atLeast=1&wait=0s&account=" + client.account;
        pause("/mails/pause", "{'duration': '15m'}");
        pause("/orders/pause?group=billing", "{}");

        assertThat(client.request("GET", check, Map.of()).body())
                .contains("Queue mails is paused for another 15 min, so it delivers nothing.")
                .contains("Queue orders (consumer group billing) is paused until it is resumed");

        resume("/orders/pause?group=billing");
        client.clock("advance", "{\"by\": \"15m\"}");
        assertThat(client.request("GET", check, Map.of()).body())
                .contains("Expected")
                .doesNotContain("paused");
    }

    @Test
    void thePreviewSaysWhenItsFirstMessageExpires() {
        client.clock("freeze", "");
        String standard = client.createQueue("orders");
        assertThat(client.post("/orders/previews/pause", "{}").findValues("time"))
                .isEmpty();
        Instant expiry = time("/now", client.get("/orders")).plus(Duration.ofDays(4));
        client.send(standard, "first");
        client.createFifoQueue("orders.fifo", "first");
        client.receive(standard, 1);
        client.clock("advance", "{\"by\": \"1m\"}");
        client.send(standard, "second");

        assertThat(client.post("/orders/previews/pause", "{}").at("/messages").asInt())
                .isEqualTo(2);
        assertThat(time("/notes/1/time", client.post("/orders/previews/pause", "{}")))
                .isEqualTo(expiry);
        assertThat(time("/notes/1/time", client.post("/orders.fifo/previews/pause", "{}")))
                .isEqualTo(expiry);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "| {'duration': 'soon'} | must be a duration",
                "| {'duration': '0s'} | must be from 1s to 365d",
                "| {'duration': '99999999999999d'} | must be from 1s to 365d",
                "| {'until': '2001-01-01T00:00:00Z'} | must be in the 365 days after",
                "| {'until': ''} | must be in the 365 days after",
                "| {'until': 'noon'} | until must be a time",
                "| {'duration': '1h', 'until': 'noon'} | not both",
                "| {'for': '1h'} | Unknown field for",
                "?group=billing | {} | no consumer group named billing"
            })
    void aMistakePausesNothing(String query, String body, String detail) {
        client.createQueue("orders");

        HttpResponse<String> response = client.change("PUT", "/orders/pause" + (query == null ? "" : query), body);

        assertThat(response.statusCode()).isBetween(400, 404);
        assertThat(response.body()).contains(detail);
        assertThat(client.get("/orders").at("/pauses")).isEmpty();
    }

    private JsonNode pause(String path, String body) {
        return pauses(client.change("PUT", path, body));
    }

    private JsonNode resume(String path) {
        return pauses(client.change("DELETE", path, ""));
    }

    private static JsonNode pauses(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body()).get("pauses");
    }

    private static Instant time(String pointer, JsonNode json) {
        return Instant.parse(json.at(pointer).asString());
    }

    private Map<QueueAttributeName, String> attributes(String queue) {
        return client.sqs
                .getQueueAttributes(request -> request.queueUrl(queue).attributeNames(QueueAttributeName.ALL))
                .attributes();
    }

    private TestQueue ociQueue() {
        client.declare(GROUPS.formatted(""));
        return new TestQueue(
                Clients.data(server.url(), Clients.caller(Tenancies.named(client.account))),
                client.get("/orders").at("/attributes/id").asString());
    }

    private List<String> get(TestQueue queue, String group) {
        String id = client.get("/orders")
                .at("/groups")
                .valueStream()
                .filter(each -> each.path("displayName").asString("").equals(group))
                .findAny()
                .orElseThrow()
                .get("id")
                .asString();
        return FifoQueue.http(server, client.account) // this SDK's module predates consumer groups
                .get("/queues/" + queue.id() + "/messages?timeoutInSeconds=0&limit=20&consumerGroupId=" + id)
                .ok()
                .texts("/messages", "content");
    }
}
