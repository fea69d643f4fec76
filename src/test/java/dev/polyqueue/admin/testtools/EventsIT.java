package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class EventsIT {

    private final TestAccount account = TestAccount.shared();

    @Test
    void eachMessageHasItsHistory() {
        String queue = account.createQueue("orders");
        String id = account.send(queue, "{\"id\":42}");
        Message message = account.receive(queue).get(0);
        account.sqs.changeMessageVisibility(change ->
                change.queueUrl(queue).receiptHandle(message.receiptHandle()).visibilityTimeout(0));
        account.delete(queue, account.receive(queue).get(0));

        Reply events = account.get("events?messageId=" + id);

        assertThat(events.status()).isEqualTo(200);
        assertThat(texts(events, "type")).containsExactly("sent", "received", "released", "received", "deleted");
        assertThat(texts(events, "body")).containsOnly("{\"id\":42}");
        assertThat(events.at("/events/1/client").stringValue()).startsWith("127.0.0.1:");
        assertThat(events.at("/events/3/receiveCount").intValue()).isEqualTo(2);
    }

    /** The lists end within the first part, with a full part, and with a short one. */
    @Test
    void aListOver64KibIsStreamedAsTheSameJson() {
        String queue = account.createQueue("orders");
        List<String> bodies = new ArrayList<>();
        for (int size : List.of(1, 60_000, 10_000, 1, 200_000, 200_000, 1)) {
            bodies.add("x".repeat(size) + "\"é\n");
            account.send(queue, bodies.get(bodies.size() - 1));

            HttpResponse<String> list =
                    Http.get(TestServer.shared().url() + "/_polyqueue/events?account=" + account.number);

            assertThat(list.statusCode()).isEqualTo(200);
            assertThat(list.headers().firstValue("Content-Type")).hasValue("application/json");
            assertThat(list.headers().firstValue("Content-Language")).isEmpty();
            assertThat(list.headers().firstValue("Content-Length").isPresent()).isEqualTo(bodies.size() <= 2);
            JsonNode json = JsonMapper.shared().readTree(list.body());
            assertThat(json.propertyNames()).containsExactly("events", "cursor");
            assertThat(json.get("cursor").isString()).isTrue();
            assertThat(json.get("events").findValuesAsString("body")).isEqualTo(bodies);
        }
        assertThat(account.get("events?exactly=1").status()).isEqualTo(409);
        assertThat(account.get("events?atLeast=8").status()).isEqualTo(408);
    }

    @Test
    void aWaitEndsWhenTheEventArrives() {
        String queue = account.createQueue("orders");
        CompletableFuture<Reply> wait = account.begin("GET", "events?type=sent&atLeast=2&wait=60s", "");
        account.send(queue, "one");
        assertThat(account.get("events?type=sent&wait=60s").status()).isEqualTo(200);
        assertThat(wait).isNotDone();

        account.send(queue, "two");

        assertThat(texts(wait.join(), "body")).containsExactly("one", "two");
    }

    @Test
    void pastEventsCountUnlessTheyAreBeforeTheCursor() {
        String queue = account.createQueue("orders");
        account.send(queue, "one");

        Reply first = account.get("events?queue=orders&type=sent&atLeast=1&wait=60s");
        Reply second = account.get("events?queue=orders&type=sent&atLeast=1&after="
                + first.at("/cursor").stringValue());

        assertThat(first.status()).isEqualTo(200);
        assertThat(second.status()).isEqualTo(408);
    }

    @Test
    void messagesAreSelectedByTheFieldsOfTheirBodyAndByTheirAttributes() {
        String queue = account.createQueue("orders");
        account.sqs.sendMessage(send -> send.queueUrl(queue)
                .messageBody("{\"customer\":{\"emails\":[\"a@b.example\"]},\"total\":10}")
                .messageAttributes(Map.of(
                        "color",
                        MessageAttributeValue.builder()
                                .dataType("String")
                                .stringValue("red")
                                .build())));
        account.send(queue, "plain text");

        assertThat(count("events?body.customer.emails.0=a@b.example")).isEqualTo(1);
        assertThat(count("events?body.total=10&attribute.color=red")).isEqualTo(1);
        assertThat(count("events?body.total=11")).isZero();
        assertThat(count("events?bodyContains=plain")).isEqualTo(1);
    }

    @Test
    void deadLettersAndRedrivesAreInTheHistory() {
        String deadLetters = account.createQueue("failed");
        String arn = "arn:aws:sqs:us-east-1:" + account.number + ":failed";
        String queue = account.createQueue(
                "orders",
                Map.of(
                        QueueAttributeName.VISIBILITY_TIMEOUT,
                        "0",
                        QueueAttributeName.REDRIVE_POLICY,
                        "{\"deadLetterTargetArn\":\"" + arn + "\",\"maxReceiveCount\":1}"));
        account.send(queue, "bad");
        account.receive(queue);
        account.receive(queue);

        Reply moved = account.get("events?queue=orders&type=deadLettered&wait=60s");
        account.sqs.startMessageMoveTask(task -> task.sourceArn(arn));

        assertThat(moved.at("/events/0/deadLetterQueue").stringValue()).isEqualTo("failed");
        assertThat(account.get("events?queue=failed&type=redriven&body=bad&wait=60s")
                        .status())
                .isEqualTo(200);
        assertThat(account.get("events?queue=orders&type=sent&atLeast=2&wait=60s")
                        .status())
                .isEqualTo(200);
        assertThat(deadLetters).endsWith("/failed");
    }

    @Test
    void purgedMessagesAreInTheHistory() {
        String queue = account.createQueue("orders");
        account.send(queue, "one");
        account.send(queue, "two");

        account.sqs.purgeQueue(purge -> purge.queueUrl(queue));

        assertThat(count("events?queue=orders&type=purged")).isEqualTo(2);
    }

    @Test
    void duplicatesInAFifoQueueAreInTheHistory() {
        String queue = account.createQueue("orders.fifo", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
        for (int i = 0; i < 2; i++) {
            account.sqs.sendMessage(send -> send.queueUrl(queue)
                    .messageBody("once")
                    .messageGroupId("group")
                    .messageDeduplicationId("same"));
        }
        account.delete(queue, account.receive(queue).get(0));

        Reply events = account.get("events?messageGroup=group");

        assertThat(texts(events, "type")).containsExactly("sent", "deduplicated", "received", "deleted");
        assertThat(texts(events, "messageId").stream().distinct()).hasSize(1);
    }

    @Test
    void aFailedCheckSaysThatItsMessageWasDeduplicated() {
        String queue = account.createQueue("orders.fifo", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
        for (String body : List.of("first", "second")) {
            account.sqs.sendMessage(send -> send.queueUrl(queue)
                    .messageBody(body)
                    .messageGroupId("group")
                    .messageDeduplicationId("same"));
        }

        assertThat(texts(account.get("events?type=deduplicated"), "body")).containsExactly("second");
        assertThat(account.get("events?queue=orders.fifo&type=sent&body=second&atLeast=1&wait=0s")
                        .at("/detail")
                        .asString())
                .contains("\"second\" was discarded by orders.fifo because it has the same deduplication ID");
    }

    @Test
    void aQueueIsIdleWhenItsConsumersAreDone() {
        String queue = account.createQueue("orders");
        account.send(queue, "one");
        CompletableFuture<Reply> idle = account.begin("GET", "queues/orders/idle?wait=60s", "");
        Message message = account.receive(queue).get(0);

        Reply busy = account.get("queues/orders/idle");
        account.delete(queue, message);

        assertThat(busy.status()).isEqualTo(408);
        assertThat(busy.at("/messages/inFlight").intValue()).isEqualTo(1);
        assertThat(busy.at("/detail").stringValue())
                .contains("found 1 in flight", message.messageId() + " \"one\" was received 1 time and never deleted");
        assertThat(idle.join().status()).isEqualTo(200);
    }

    @Test
    void mistakesInRequestsAreExplained() {
        account.createQueue("orders");

        assertThat(message("events?typo=1")).contains("typo");
        assertThat(message("events?type=sended")).contains("sended", "received");
        assertThat(message("events?wait=soon")).contains("soon");
        assertThat(message("events?atLeast=many")).contains("many");
        assertThat(message("events?count=1")).contains("atLeast or exactly");
        assertThat(message("events?atLeast=0")).contains("cannot fail");
        assertThat(message("events?atLeast=1&exactly=1")).contains("not both");
        assertThat(message("events?queue=orders&type=published&exactly=0")).contains("Queues have no events of type");
        assertThat(message("events?topic=news&type=sent&exactly=0")).contains("Topics have no events of type");
    }

    @Test
    void liveEventsFollowThePastOnes() {
        String queue = account.createQueue("orders");
        account.send(queue, "past");
        try (Stream<String> lines = live("type=sent&account=" + account.number, BodyHandlers.ofLines())
                .body()) {
            Iterator<String> events =
                    lines.filter(line -> line.startsWith("data:")).iterator();
            assertThat(events.next()).contains("past");

            account.send(queue, "later");

            assertThat(events.next()).contains("later");
        }
    }

    @Test
    void thereIsNoStreamForAnUnknownQueue() {
        account.createQueue("orders");

        HttpResponse<Stream<String>> response = live("queue=order&account=" + account.number, BodyHandlers.ofLines());

        try (Stream<String> lines = response.body()) {
            assertThat(response.statusCode()).isEqualTo(409);
            assertThat(lines).singleElement().asString().contains("Did you mean orders?");
        }
    }

    private static <T> HttpResponse<T> live(String parameters, BodyHandler<T> body) {
        HttpRequest request = Http.request(TestServer.shared().url() + "/_polyqueue/events?" + parameters)
                .header("Accept", "text/event-stream")
                .build();
        return Http.send(request, body);
    }

    @Test
    void mistakesInRequestsForLiveEventsAreExplainedToo() {
        HttpResponse<String> response = live("type=sended", BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("sended");
    }

    /** It would change the default accounts instead of the one that is meant. */
    @Test
    void aMisspeltAccountIsRefused() {
        Reply reply = account.request("POST", "reset?acount=1", "");

        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.at("/detail").stringValue()).contains("acount");
    }

    @Test
    void mistakesInBodiesAreExplained() {
        assertThat(account.post("clock/advance", "{\"by\":[\"1d\"]}")
                        .at("/detail")
                        .stringValue())
                .contains("by")
                .doesNotContain("dev.polyqueue", "java.");
        assertThat(account.post("faults", "{\"duplicate\":\"yes\"}")
                        .at("/detail")
                        .stringValue())
                .contains("duplicate")
                .doesNotContain("dev.polyqueue", "java.");
        assertThat(account.post("faults", "null").at("/detail").stringValue()).contains("JSON object");
    }

    @Test
    void aQueueIsChosenByItsRegionIfThereAreSeveral() {
        account.createQueue("orders");
        account.createQueueIn("eu-west-1", "orders");

        assertThat(message("queues/orders/idle")).endsWith("orders@eu-west-1 or orders@us-east-1");
        assertThat(account.get("queues/orders@eu-west-1/idle").status()).isEqualTo(200);
        assertThat(account.get("queues/orders/idle?region=eu-west-1").status()).isEqualTo(200);
    }

    private String message(String path) {
        Reply reply = account.get(path);
        assertThat(reply.status()).isEqualTo(400);
        return reply.at("/detail").stringValue();
    }

    private int count(String path) {
        return account.get(path).at("/events").size();
    }

    private static List<String> texts(Reply reply, String field) {
        List<String> texts = new ArrayList<>();
        reply.at("/events").forEach(event -> texts.add(event.path(field).stringValue("")));
        return texts;
    }
}
