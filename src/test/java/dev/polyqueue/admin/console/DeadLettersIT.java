package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Dead letters by their causes. */
class DeadLettersIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private void fail(String queue) {
        await().untilAsserted(() -> {
            client.sqs.receiveMessage(
                    request -> request.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(0));
            assertThat(client.get("/" + queue.substring(queue.lastIndexOf('/') + 1) + "/messages")
                            .at("/messages"))
                    .isEmpty();
        });
    }

    private List<String> kinds(String query) {
        return client.get("/dead/dead-letters" + query)
                .at("/kinds")
                .valueStream()
                .map(kind -> "%s %s %d"
                        .formatted(
                                kind.at("/source").asString("-"),
                                kind.at("/value").asString("-"),
                                kind.at("/messages").intValue()))
                .toList();
    }

    @Test
    void deadLettersAreCountedBySourceAndCauseAndOneCauseIsRedriven() {
        String dead = client.createQueue("dead");
        String orders = client.createQueueWithDeadLetters("orders", "dead");
        String emails = client.createQueueWithDeadLetters("emails", "dead");
        client.sendWithAttribute(orders, "1", "error", "Timeout");
        client.sendWithAttribute(orders, "2", "error", "Timeout");
        client.sendWithAttribute(orders, "3", "error", "Declined");
        client.sendWithAttribute(emails, "4", "error", "Timeout");
        client.send(emails, "5");
        fail(orders);
        fail(emails);
        client.send(dead, "6");

        assertThat(kinds("?by=error"))
                .containsExactlyInAnyOrder(
                        "orders Timeout 2", "orders Declined 1", "emails Timeout 1", "emails - 1", "- - 1");
        assertThat(client.get("/dead/dead-letters").at("/read").intValue()).isEqualTo(6);
        assertThat(kinds("")).containsExactlyInAnyOrder("orders - 3", "emails - 2", "- - 1");
        assertThat(client.get("/dead/dead-letters").at("/attributes/0").stringValue())
                .isEqualTo("error");

        JsonNode task = client.post("/dead/tasks?source=orders&attribute.error=Timeout", "{\"action\":\"redrive\"}");

        await().until(() -> client.get("/dead/tasks/" + task.at("/id").stringValue())
                .at("/status")
                .stringValue()
                .equals("completed"));
        assertThat(client.get("/orders/messages").at("/messages"))
                .extracting(message -> message.at("/body").stringValue())
                .containsExactlyInAnyOrder("1", "2");
        assertThat(kinds("?by=error"))
                .containsExactlyInAnyOrder("orders Declined 1", "emails Timeout 1", "emails - 1", "- - 1");
        assertThat(client.get("/dead/messages?withoutSource=true")
                        .at("/messages/0/body")
                        .stringValue())
                .isEqualTo("6");
        assertThat(client.get("/dead/messages?source=emails&withoutAttribute=error")
                        .at("/messages/0/body")
                        .stringValue())
                .isEqualTo("5");
    }
}
