package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The requests below {@code /_polyqueue/queues}, with queues prepared by official SDKs. */
class ConsoleIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @Test
    void lookingAtMessagesDoesNotCountAsAReceiveAndHidesNothing() {
        String queue = client.createQueue("orders");
        client.send(queue, "one", "two", "three");

        for (int i = 0; i < 3; i++) {
            JsonNode page = client.get("/orders/messages");
            assertThat(page.at("/messages")).hasSize(3);
            JsonNode message = page.at("/messages/" + i);
            assertThat(message.at("/receiveCount").intValue()).isZero();
            client.get("/orders/messages/" + message.at("/key").stringValue());
            client.get("/orders/messages?bodyContains=one");
            client.get("/orders");
        }

        List<Message> received = client.sqs
                .receiveMessage(request -> request.queueUrl(queue)
                        .maxNumberOfMessages(10)
                        .messageSystemAttributeNames(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT))
                .messages();
        assertThat(received)
                .hasSize(3)
                .allSatisfy(message -> assertThat(message.attributes()).containsValue("1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "</script><script>alert(1)</script>",
                "<img src=x onerror=alert(1)>",
                "\"}]},{\"",
                "مرحبا بالعالم",
                "\uD83D\uDE00 \u2028 &lt;"
            })
    void hostileAndForeignBodiesAreShownAsTheyAre(String body) {
        client.send(client.createQueue("hostile"), body);

        JsonNode listed = client.get("/hostile/messages").at("/messages/0");

        assertThat(listed.at("/body").stringValue()).isEqualTo(body);
        assertThat(client.get("/hostile/messages/" + listed.at("/key").stringValue())
                        .at("/body")
                        .stringValue())
                .isEqualTo(body);
    }

    @Test
    void listsContainOnlyTheBeginningOfLongBodies() {
        String body = "\uD83D\uDE00x".repeat(100_000);
        client.send(client.createQueue("long"), body);

        JsonNode listed = client.get("/long/messages").at("/messages/0");

        assertThat(listed.at("/body").stringValue()).isEqualTo(body.substring(0, 300));
        assertThat(listed.at("/size").intValue()).isEqualTo(500_000);
        assertThat(client.get("/long/messages/" + listed.at("/key").stringValue())
                        .at("/body")
                        .stringValue())
                .isEqualTo(body);
    }

    @ParameterizedTest
    @CsvSource({
        "bodyContains=Ada, first",
        "body.customer.name=Ada, first",
        "body.customer.id=7, second",
        "body.tags.0=new, second",
        "attribute.color=red, second",
        "attribute.color=red&body.customer.id=7, second",
        "attribute.color=red&body.customer.id=6, none",
        "attribute.colour=red, none",
        "body.customer=7, none",
        "bodyContains=is no JSON, third"
    })
    void messagesAreFoundByTextJsonFieldAndAttribute(String criteria, String found) {
        String queue = client.createQueue("found");
        client.sendWithAttribute(queue, "{\"n\":\"first\",\"customer\":{\"id\":6,\"name\":\"Ada\"}}", "color", "blue");
        client.sendWithAttribute(
                queue, "{\"n\":\"second\",\"customer\":{\"id\":7},\"tags\":[\"new\"]}", "color", "red");
        client.send(queue, "the third is no JSON: 7 Ad new");

        List<String> bodies = bodies("/found/messages?" + criteria.replace(" ", "+"));

        if (found.equals("none")) {
            assertThat(bodies).isEmpty();
        } else {
            assertThat(bodies).singleElement().asString().contains(found);
        }
    }

    @Test
    void messagesAreSelectedByState() {
        String queue = client.createQueue("states");
        client.send(queue, "received");
        client.sqs.receiveMessage(request -> request.queueUrl(queue));
        client.send(queue, "visible");
        client.sqs.sendMessage(
                message -> message.queueUrl(queue).messageBody("delayed").delaySeconds(900));

        for (String order : List.of("newest", "oldest")) {
            assertThat(bodies("/states/messages?state=visible&order=" + order)).containsExactly("visible");
            assertThat(bodies("/states/messages?state=inFlight&order=" + order)).containsExactly("received");
            assertThat(bodies("/states/messages?state=delayed&order=" + order)).containsExactly("delayed");
        }
        // The console does not wait for a slow count
        await().untilAsserted(() -> {
            JsonNode shown = client.get("/states");
            assertThat(shown.at("/visible").asInt(0)).isEqualTo(1);
            assertThat(shown.at("/inFlight").asInt(0)).isEqualTo(1);
            assertThat(shown.at("/delayed").asInt(0)).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"newest", "oldest"})
    void pagingReturnsEachMessageOnceAndInOrder(String order) {
        String queue = client.createQueue("pages");
        List<String> sent =
                new ArrayList<>(IntStream.range(0, 11).mapToObj(String::valueOf).toList());
        sent.forEach(body -> client.send(queue, body));

        List<String> seen = pages("/pages/messages?limit=3&order=" + order);

        if (order.equals("newest")) {
            Collections.reverse(sent);
        }
        assertThat(seen).isEqualTo(sent);
    }

    @Test
    void messagesOfFifoQueuesAreListedByMessageGroup() {
        String queue = client.createQueue(
                "pages.fifo",
                Map.of(
                        QueueAttributeName.FIFO_QUEUE, "true",
                        QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true"));
        for (int i = 0; i < 6; i++) {
            String body = String.valueOf(i);
            String group = i % 2 == 0 ? "even!" : "odd";
            client.sqs.sendMessage(
                    message -> message.queueUrl(queue).messageBody(body).messageGroupId(group));
        }

        assertThat(pages("/pages.fifo/messages?limit=2")).containsExactly("0", "2", "4", "1", "3", "5");
        JsonNode first = client.get("/pages.fifo/messages").at("/messages/0");
        JsonNode shown = client.get("/pages.fifo/messages/" + first.at("/key").stringValue());
        assertThat(shown.at("/messageGroup").stringValue()).isEqualTo("even!");
    }

    private List<String> pages(String path) {
        List<String> seen = new ArrayList<>();
        JsonNode page = client.get(path);
        while (true) {
            page.at("/messages").forEach(message -> seen.add(message.at("/body").stringValue()));
            if (!page.has("next")) {
                return seen;
            }
            page = client.get(path + "&after=" + page.at("/next").stringValue());
        }
    }

    private List<String> bodies(String path) {
        return client.get(path)
                .at("/messages")
                .valueStream()
                .map(message -> message.at("/body").stringValue())
                .toList();
    }

    @Test
    void aMessageShowsItsConsumerOnceReceivedAndItsOutcomeOnceDeleted() {
        String queue = client.createQueue("followed");
        client.send(queue, "followed");
        String path = "/followed/messages/"
                + client.get("/followed/messages").at("/messages/0/key").stringValue();

        Message received = client.sqs
                .receiveMessage(request -> request.queueUrl(queue))
                .messages()
                .get(0);
        JsonNode inFlight = client.get(path);
        client.sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(received.receiptHandle()));
        JsonNode gone = client.get(path);

        assertThat(inFlight.at("/id").stringValue()).isEqualTo(received.messageId());
        assertThat(inFlight.at("/state").stringValue()).isEqualTo("inFlight");
        assertThat(inFlight.at("/history/1/type").stringValue()).isEqualTo("received");
        assertThat(inFlight.at("/history/1/client").stringValue()).startsWith("127.0.0.1:");
        assertThat(gone.at("/state").stringValue()).isEqualTo("gone");
        assertThat(gone.at("/body").stringValue()).isEqualTo("followed");
        assertThat(gone.at("/history/2/type").stringValue()).isEqualTo("deleted");
    }

    @Test
    void theListHasTheQueuesOfAllApisByName() {
        String name = "all-" + client.account;
        client.createQueue(name + "-B");
        String url = TestServer.shared().url();
        Http.send(Http.request(url + "/queues/" + name + "-a")
                .header("x-mns-version", "2015-06-06")
                .header("Content-Type", "text/xml")
                .PUT(BodyPublishers.ofString("<Queue/>")));
        Http.send(Http.request(url + "/20210201/queues")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"displayName\":\"" + name + "-c\",\"compartmentId\":\"any\"}")));

        await().untilAsserted(() -> {
            JsonNode first = list("search=ALL-" + client.account + "&limit=2");
            assertThat(first.at("/total").intValue()).isEqualTo(3);
            JsonNode second = list("search=ALL-" + client.account + "&limit=2&after="
                    + ConsoleClient.encode(first.at("/next").stringValue()));
            assertThat(first.at("/queues/0/api").stringValue()).isEqualTo("MNS");
            assertThat(first.at("/queues/1/api").stringValue()).isEqualTo("SQS");
            assertThat(second.at("/queues/0/api").stringValue()).isEqualTo("OCI");
            assertThat(second.at("/queues/0/name").stringValue()).isEqualTo(name + "-c");
            assertThat(second.has("next")).isFalse();
        });
    }

    private JsonNode list(String query) {
        HttpResponse<String> response = client.request("GET", "/_polyqueue/queues?" + query, Map.of());
        return JsonMapper.shared().readTree(response.body());
    }

    @Test
    void countsAppearInTheList() {
        client.send(client.createQueue("counted"), "one", "two");

        await().untilAsserted(() -> {
            JsonNode queue = client.get("?search=counted").at("/queues/0");
            assertThat(queue.has("oldest")).isTrue();
            assertThat(queue.at("/visible").intValue()).isEqualTo(2);
            assertThat(queue.at("/sent").intValue()).isEqualTo(2);
        });
        assertThat(client.get("?search=counted&empty=false").at("/total").intValue())
                .isEqualTo(1);
    }

    @Test
    void deadLettersAreReturnedToTheirQueue() {
        client.createQueue("dead");
        String queue = client.createQueueWithDeadLetters("failing", "dead");
        client.send(queue, "failed");
        await().untilAsserted(() -> {
            client.sqs.receiveMessage(request -> request.queueUrl(queue).visibilityTimeout(0));
            assertThat(bodies("/dead/messages")).containsExactly("failed");
        });
        assertThat(client.get("/dead").at("/sources/0").stringValue()).isEqualTo("failing");
        assertThat(client.get("/failing").at("/deadLetterQueue").stringValue()).isEqualTo("dead");

        assertThat(client.status("POST", "/dead/redrive")).isEqualTo(201);

        await().untilAsserted(() -> assertThat(bodies("/failing/messages")).containsExactly("failed"));
        await().untilAsserted(() -> assertThat(
                        client.get("/dead").at("/redrive/status").stringValue())
                .isEqualTo("COMPLETED"));
        assertThat(client.status("POST", "/failing/redrive")).isEqualTo(400);
        assertThat(client.status("DELETE", "/dead/redrive")).isEqualTo(204);
    }

    @Test
    void aQueueIsPurgedAndDeleted() {
        client.send(client.createQueue("unwanted"), "one", "two");

        assertThat(client.request("POST", "/_polyqueue/queues/unwanted/purge", Map.of())
                        .statusCode())
                .as("without the account")
                .isEqualTo(400);
        assertThat(client.status("POST", "/unwanted/purge")).isEqualTo(204);
        assertThat(bodies("/unwanted/messages")).isEmpty();
        assertThat(client.status("DELETE", "/unwanted")).isEqualTo(204);
        assertThat(client.status("GET", "/unwanted")).isEqualTo(404);
        assertThat(client.sqs.listQueues().queueUrls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/checked/messages?state=lost",
                "/checked/messages?order=random",
                "/checked/messages?after=0",
                "/checked/messages?limit=0",
                "/checked/messages?text=misspelt",
                "/checked/messages/1",
                "/checked?api=AWS",
                "?after=x",
                "?limit=many"
            })
    void invalidParametersAreRefused(String path) {
        client.createQueue("checked");

        assertThat(client.status("GET", path)).isEqualTo(400);
    }

    @Test
    void pagesOnOtherSitesCanNeitherReadNorChangeAnything() {
        client.createQueue("safe");
        String path = "/_polyqueue/queues/safe?account=" + client.account;

        for (String method : List.of("GET", "DELETE")) {
            assertThat(client.request(method, path, Map.of("Origin", "https://elsewhere.example"))
                            .statusCode())
                    .isEqualTo(403);
            assertThat(client.request(method, path, Map.of("Sec-Fetch-Site", "cross-site"))
                            .statusCode())
                    .isEqualTo(403);
        }
        assertThat(client.status("GET", "/safe")).isEqualTo(200);
    }

    @Test
    void startingOrStoppingRedrivesAndTasksRequiresTheAccount() {
        String dead = "dead-" + client.account;
        client.createQueue(dead);
        client.createQueueWithDeadLetters("failing", dead);

        for (String request : List.of("POST /redrive", "DELETE /redrive", "POST /tasks/1/start", "DELETE /tasks/1")) {
            String[] parts = request.split(" ");
            assertThat(client.request(parts[0], "/_polyqueue/queues/" + dead + parts[1], Map.of())
                            .body())
                    .as(request)
                    .contains("Also specify the queue's account");
        }
    }

    @Test
    void theOldestMessagesAgeFollowsTheAccountClock() {
        ClockRegistry clocks = TestServer.shared().bean(ClockRegistry.class);
        clocks.advance(client.account, Duration.ofDays(2));
        client.send(client.createQueue("aging"), "old");
        clocks.advance(client.account, Duration.ofDays(1));

        await().untilAsserted(() -> {
            Instant oldest = Instant.parse(client.get("/aging").at("/oldest").asString(Instant.EPOCH.toString()));
            assertThat(Duration.between(
                            oldest, Instant.ofEpochMilli(clocks.service().now())))
                    .isBetween(Duration.ofHours(23), Duration.ofHours(25));
        });
    }
}
