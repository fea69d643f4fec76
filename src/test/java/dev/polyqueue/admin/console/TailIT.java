package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import tools.jackson.databind.JsonNode;

/** What has passed through queues, and the search over all of them. */
class TailIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> names(JsonNode page) {
        return page.at("/entries")
                .valueStream()
                .map(entry -> entry.at(entry.has("event") ? "/event/type" : "/request/action")
                        .stringValue())
                .toList();
    }

    /** A request is recorded after its response. */
    private void awaitLast(String action) {
        await().untilAsserted(
                        () -> assertThat(names(client.read("/tail?limit=1"))).containsExactly(action));
    }

    @Test
    void eventsAndRequestsAreMergedAndOutlastTheirAccount() {
        String queue = client.createQueue("orders");
        awaitLast("CreateQueue");
        long start = client.read("/tail").at("/cursor").longValue();
        client.send(queue, base64("{\"order\":{\"id\":4711}}"));
        awaitLast("SendMessage");
        String receipt = client.sqs
                .receiveMessage(request -> request.queueUrl(queue))
                .messages()
                .get(0)
                .receiptHandle();
        awaitLast("ReceiveMessage");
        client.sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(receipt));
        awaitLast("DeleteMessage");
        assertThatThrownBy(() -> client.urlOf("order")).isInstanceOf(QueueDoesNotExistException.class);
        awaitLast("GetQueueUrl");

        assertThat(client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of())
                        .statusCode())
                .isLessThan(300);

        List<String> all =
                List.of("sent", "SendMessage", "received", "ReceiveMessage", "deleted", "DeleteMessage", "GetQueueUrl");
        assertThat(names(client.read("/tail?after=" + start))).isEqualTo(all);
        JsonNode first = client.read("/tail?order=oldest&limit=4&after=" + start);
        assertThat(names(first)).isEqualTo(all.subList(0, 4));
        assertThat(names(client.read("/tail?order=oldest&after=" + first.at("/next"))))
                .isEqualTo(all.subList(4, 7));
        JsonNode last = client.read("/tail?limit=3");
        assertThat(names(last)).isEqualTo(all.subList(4, 7));
        assertThat(names(client.read("/tail?limit=4&before=" + last.at("/next"))))
                .isEqualTo(all.subList(0, 4));

        assertThat(names(client.read("/tail?show=problems"))).containsExactly("GetQueueUrl");
        assertThat(names(client.read("/tail?queue=orders&show=requests&after=" + start)))
                .containsExactly("SendMessage", "ReceiveMessage", "DeleteMessage");
        assertThat(names(client.read("/tail?search=4711"))).containsExactly("sent", "received", "deleted");
        assertThat(names(client.read("/tail?body.order.id=471"))).isEmpty();
        JsonNode consumed = client.read("/tail?show=departures&body.order.id=4711&field=order.id")
                .at("/entries/0");
        assertThat(consumed.at("/event/type").stringValue()).isEqualTo("deleted");
        assertThat(consumed.at("/fields/order.id").stringValue()).isEqualTo("4711");
        JsonNode message =
                client.read("/tail/message?id=" + consumed.at("/messageId").stringValue());
        assertThat(message.at("/decodedBody").stringValue()).isEqualTo("{\"order\":{\"id\":4711}}");
        assertThat(message.at("/history")).hasSize(3);

        assertThat(names(new ConsoleClient(TestServer.shared()).read("/tail"))).isEmpty();
        assertThat(client.request("GET", "/_polyqueue/tail?queu=orders", Map.of())
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void numbersFromAnotherRunAreIgnoredHoweverLowTheyAre() {
        client.send(client.createQueue("orders"), "first");
        JsonNode page = client.read("/tail?show=events");
        String later = "/tail?show=events&after=" + page.get("cursor");

        JsonNode restarted = client.read(later + "&run=earlier");
        JsonNode continued = client.read(later + "&run=" + page.get("run").stringValue());

        assertThat(restarted.get("restarted").booleanValue()).isTrue();
        assertThat(names(restarted)).containsExactly("sent");
        assertThat(continued.get("restarted").booleanValue()).isFalse();
        assertThat(names(continued)).isEmpty();
        assertThat(client.read(later).get("restarted").booleanValue()).isFalse();
        assertThat(client.read(later + "000000").get("restarted").booleanValue())
                .as("a link to a number that is yet to come")
                .isTrue();
    }

    @Test
    void aSearchFindsTheErrorsOfEventsAndRequestsUnlessItIsForMessages() {
        try (Receiver endpoint = new Receiver().answering(500)) {
            client.declare("mns: {topics: [{name: news, subscriptions: [{name: web, Endpoint: '%s'}]}]}"
                    .formatted(endpoint.url()));
            client.sendJson(
                    "POST", "/_polyqueue/topics/news/messages?api=MNS&account=" + client.account, "{\"body\":\"hi\"}");
            await().until(() -> names(client.read("/tail")).contains("pushFailed"));
            client.request("DELETE", "/_polyqueue/accounts/" + client.account, Map.of());
        }
        assertThatThrownBy(() -> client.urlOf("order")).isInstanceOf(QueueDoesNotExistException.class);
        awaitLast("GetQueueUrl");

        assertThat(names(client.read("/tail?search=Status+500"))).containsOnly("pushFailed");
        assertThat(names(client.read("/tail?show=requests&search=400+"))).containsExactly("GetQueueUrl");
        assertThat(names(client.read("/tail?search=status+500&searchIn=messages")))
                .isEmpty();
        assertThat(names(client.read("/tail?search=hi&searchIn=messages"))).contains("published");
    }

    @Test
    void aSearchFindsDecodedBodiesInAllQueuesAndConsumerGroupsPageByPage() {
        client.declare("""
                sqs: {queues: [{name: orders}, {name: empty}]}
                mns: {queues: [{name: mails}]}
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: billing
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: review}]
                """);
        client.send(client.urlOf("orders"), "order 4711", "order 1", base64("{\"id\":4711}"), "again 4711");
        client.post("/mails/messages", "{\"body\":\"%s\"}".formatted(base64("mail for 4711")));
        client.post("/billing/messages", "{\"body\":\"bill for 4711\"}");
        ConsoleClient stranger = new ConsoleClient(TestServer.shared());
        stranger.send(stranger.createQueue("orders"), "foreign 4711");

        List<String> found = new ArrayList<>();
        JsonNode page;
        String after = "0";
        do {
            page = client.read("/search?search=4711&limit=2&after=" + ConsoleClient.encode(after));
            assertThat(page.at("/results").size()).isLessThanOrEqualTo(2);
            page.at("/results")
                    .forEach(result -> found.add(result.at("/queue").stringValue() + ": "
                            + result.at("/message/excerpt").stringValue()));
            after = page.at("/next").asString("");
        } while (page.has("next"));

        assertThat(found)
                .containsExactlyInAnyOrder(
                        "orders: order 4711",
                        "orders: {\"id\":4711}",
                        "orders: again 4711",
                        "mails: mail for 4711",
                        "billing: bill for 4711",
                        "billing: bill for 4711");
        assertThat(page.at("/queues").asInt()).isEqualTo(4);
        assertThat(page.at("/remaining").asInt()).isZero();
    }
}
