package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The order of the list of queues, and the diagram. */
class OverviewIT {

    /** Counts are cached for 45 seconds on a busy machine. */
    static final Duration UNTIL_COUNTED = Duration.ofMinutes(2);

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private List<String> inPagesOfTwo(String sort) {
        List<String> names = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = client.get("?limit=2&sort=" + sort + after);
            page.at("/queues").forEach(queue -> names.add(queue.at("/name").stringValue()));
            after = page.has("next")
                    ? "&after=" + ConsoleClient.encode(page.at("/next").stringValue())
                    : "";
        } while (!after.isEmpty());
        return names;
    }

    @Test
    void theWorstQueueComesFirstAcrossPages() {
        client.declare("""
                sqs:
                  queues:
                    - {name: a-empty, deadLetterQueue: {name: z-dead, maxReceiveCount: 1}}
                    - {name: b-delayed, DelaySeconds: 900}
                    - {name: c-backlog}
                    - {name: y-blocked.fifo, FifoQueue: true, ContentBasedDeduplication: true}
                    - {name: z-dead}
                """);
        client.send(client.urlOf("c-backlog"), "1", "2", "3");
        client.send(client.urlOf("b-delayed"), "1", "2", "3", "4");
        client.send(client.urlOf("z-dead"), "1");
        String fifo = client.urlOf("y-blocked.fifo");
        for (String group : List.of("a", "b")) {
            client.sqs.sendMessage(
                    message -> message.queueUrl(fifo).messageBody(group).messageGroupId(group));
        }
        client.sqs.receiveMessage(request -> request.queueUrl(fifo).visibilityTimeout(900));

        await().atMost(UNTIL_COUNTED).untilAsserted(() -> {
            assertThat(inPagesOfTwo("worst"))
                    .containsExactly("z-dead", "y-blocked.fifo", "c-backlog", "b-delayed", "a-empty");
            assertThat(client.get("?search=fifo")
                            .at("/queues/0/blockedMessageGroups")
                            .asInt())
                    .isOne();
        });
        assertThat(inPagesOfTwo("visible"))
                .containsExactly("c-backlog", "y-blocked.fifo", "z-dead", "a-empty", "b-delayed");
        assertThat(inPagesOfTwo("oldest"))
                .containsExactly("c-backlog", "b-delayed", "z-dead", "y-blocked.fifo", "a-empty");
        assertThat(inPagesOfTwo("name")).isSorted().hasSize(5);
        assertThat(client.status("GET", "?sort=best")).isEqualTo(400);
    }

    @Test
    @Slow
    void aQueueIsPolledForAsLongAsAConsumerWaits() {
        String queue = client.createQueue("orders");
        assertThat(client.get("").at("/queues/0").has("secondsSincePoll")).isFalse();

        client.sqs.receiveMessage(request -> request.queueUrl(queue));
        await().until(() -> secondsSincePoll() > 0);

        CompletableFuture<?> waiting = Background.run(() ->
                client.sqs.receiveMessage(request -> request.queueUrl(queue).waitTimeSeconds(20)));
        await().during(Duration.ofMillis(1200)).until(() -> secondsSincePoll() == 0);
        client.send(queue, "one");
        waiting.join();
    }

    private long secondsSincePoll() {
        return client.get("").at("/queues/0").required("secondsSincePoll").asLong();
    }

    @Test
    void theDiagramConnectsTopicsQueuesConsumerGroupsAndDeadLetterQueues() {
        client.declare("""
                sqs:
                  queues:
                    - {name: orders, deadLetterQueue: {name: dead, maxReceiveCount: 3}, copyTo: audit}
                    - {name: dead}
                    - {name: audit}
                    - {name: alone}
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: billing
                      deadLetterQueueDeliveryCount: 0
                      capabilities: [{type: CONSUMER_GROUPS, primaryConsumerGroupDisplayName: ledger}]
                      consumerGroups: [{displayName: review, deadLetterQueueDeliveryCount: 2}]
                mns:
                  queues: [{name: mails}]
                  topics:
                    - name: news
                      subscriptions:
                        - {name: to-mails, Endpoint: "acs:mns:cn-local:1234567890123456:queues/mails"}
                        - {name: to-web, Endpoint: "http://localhost:1/news"}
                """);
        client.post("/billing/messages", "{\"body\":\"Hello\"}");

        JsonNode diagram = client.read("/diagram");

        Map<String, JsonNode> nodes = diagram.at("/nodes")
                .valueStream()
                .collect(Collectors.toMap(node -> node.at("/id").stringValue(), node -> node));
        assertThat(diagram.at("/edges").valueStream())
                .map(edge -> describe(nodes, edge.at("/from")) + " > " + describe(nodes, edge.at("/to")))
                .containsExactlyInAnyOrder(
                        "queue orders > deadLetterQueue dead",
                        "queue orders > queue audit",
                        "queue billing > consumerGroup ledger",
                        "queue billing > consumerGroup review",
                        "consumerGroup review > deadLetterQueue review-dlq",
                        "topic news > queue mails",
                        "topic news > endpoint http://localhost:1/****");
        // The console does not wait for a slow count
        await().untilAsserted(() -> assertThat(
                        client.read("/diagram").at("/nodes").valueStream())
                .filteredOn(node -> node.at("/name").stringValue().equals("review"))
                .map(node -> node.at("/counts/visible").asInt(0))
                .containsExactly(1));
        assertThat(client.read("/diagram?search=AUDIT").at("/nodes").valueStream())
                .map(node -> node.at("/name").stringValue())
                .containsExactlyInAnyOrder("audit", "orders", "dead");
    }

    private static String describe(Map<String, JsonNode> nodes, JsonNode id) {
        JsonNode node = Objects.requireNonNull(nodes.get(id.stringValue()));
        return node.at("/kind").stringValue() + " " + node.at("/name").stringValue();
    }

    @Test
    @Slow
    void withManyQueuesTheDiagramShowsTheConnectedOnes() {
        IntStream.range(0, 100).forEach(i -> client.createQueue("alone-" + i));
        client.createQueue("z-dead");
        client.createQueueWithDeadLetters("z", "z-dead");
        try {
            await().untilAsserted(() ->
                    assertThat(client.read("/diagram").at("/total").asInt()).isEqualTo(102));
            JsonNode diagram = client.read("/diagram");

            assertThat(diagram.at("/nodes")).hasSize(100);
            assertThat(diagram.at("/edges")).hasSize(1);
        } finally {
            client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of());
        }
    }
}
