package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;

/** Messages that are edited and sent again. */
class ReplaceIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    /** Creates a queue with a dead letter in its dead-letter queue, and returns the key of that. */
    private String deadLetter(String name, Map<QueueAttributeName, String> attributes) {
        String suffix = attributes.isEmpty() ? "" : ".fifo";
        client.createQueue(name + "-dead" + suffix, attributes);
        String queue = client.createQueue(name + suffix, attributes);
        client.sqs.setQueueAttributes(change -> change.queueUrl(queue)
                .attributes(Map.of(
                        QueueAttributeName.REDRIVE_POLICY,
                        "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:%s:%s-dead%s\",\"maxReceiveCount\":1}"
                                .formatted(client.account, name, suffix))));
        client.sqs.sendMessage(message -> message.queueUrl(queue)
                .messageBody("wrong")
                .messageGroupId("g")
                .messageDeduplicationId(suffix.isEmpty() ? null : "1"));
        await().untilAsserted(() -> {
            client.sqs.receiveMessage(request -> request.queueUrl(queue).visibilityTimeout(0));
            assertThat(bodies(name + "-dead" + suffix)).containsExactly("wrong");
        });
        return client.get("/" + name + "-dead" + suffix + "/messages")
                .at("/messages/0/key")
                .stringValue();
    }

    private List<String> bodies(String queue) {
        return client.get("/" + queue + "/messages")
                .at("/messages")
                .valueStream()
                .map(message -> message.at("/body").stringValue())
                .toList();
    }

    @Test
    void aCorrectedDeadLetterReturnsToItsQueue() {
        String key = deadLetter("corrected", Map.of());

        JsonNode done =
                client.post("/corrected-dead/messages/" + key + "/replace?toSource=true", "{\"body\":\"right\"}");

        assertThat(done.at("/original").stringValue()).isEqualTo("deleted");
        assertThat(done.at("/queue").stringValue()).isEqualTo("corrected");
        assertThat(bodies("corrected")).containsExactly("right");
        assertThat(bodies("corrected-dead")).isEmpty();
    }

    @Test
    void theOriginalStaysIfTheNewMessageIsRefusedOrADuplicate() {
        String key = deadLetter("refused", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
        String path = "/refused-dead.fifo/messages/" + key + "/replace?toSource=true";

        JsonNode refused = client.post(path, "{\"body\":\"right\"}");
        JsonNode duplicate = client.post(path, "{\"body\":\"right\",\"messageGroup\":\"g\",\"deduplicationId\":\"1\"}");

        assertThat(refused.at("/code").stringValue()).isEqualTo("MissingParameter");
        assertThat(duplicate.at("/stored").booleanValue()).isFalse();
        assertThat(duplicate.at("/original").stringValue()).isEqualTo("kept");
        assertThat(bodies("refused-dead.fifo")).containsExactly("wrong");
        assertThat(bodies("refused.fifo")).isEmpty();
    }

    @Test
    void nothingIsSentIfSomebodyHasReceivedTheOriginalMeanwhile() {
        String queue = client.createQueue("taken");
        client.send(queue, "wrong");
        String key = client.get("/taken/messages").at("/messages/0/key").stringValue();
        client.sqs.receiveMessage(request -> request.queueUrl(queue));

        JsonNode refused = client.post("/taken/messages/" + key + "/replace", "{\"body\":\"right\"}");

        assertThat(refused.at("/status").intValue()).isEqualTo(409);
        assertThat(bodies("taken")).containsExactly("wrong");
    }

    @Test
    void theOriginalIsDeletedOnlyWhenTheNewMessageIsStored() throws Exception {
        String key = deadLetter("ordered", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
        try (Connection other = TestServer.shared().database().connect()) {
            other.setAutoCommit(false);
            try (Statement lock = other.createStatement()) { // keeps the original from being deleted
                Long queueId = TestServer.shared()
                        .database()
                        .jdbc()
                        .queryForObject("SELECT max(id) FROM queue WHERE name = 'ordered-dead.fifo'", Long.class);
                lock.execute("SELECT 1 FROM fifo_message_group WHERE queue_id = " + queueId + " FOR UPDATE");
            }
            CompletableFuture<JsonNode> done = Background.call(() -> client.post(
                    "/ordered-dead.fifo/messages/" + key + "/replace?toSource=true",
                    "{\"body\":\"right\",\"messageGroup\":\"g\",\"deduplicationId\":\"2\"}"));

            await().untilAsserted(() -> assertThat(bodies("ordered.fifo")).containsExactly("right"));
            assertThat(bodies("ordered-dead.fifo")).containsExactly("wrong");
            other.rollback();

            assertThat(done.join().at("/original").stringValue()).isEqualTo("deleted");
        }
        assertThat(bodies("ordered-dead.fifo")).isEmpty();
    }
}
