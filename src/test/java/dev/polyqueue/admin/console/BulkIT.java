package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import tools.jackson.databind.JsonNode;

/** What the console does with several messages: those that are selected, or all that match a search. */
class BulkIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private List<String> keys(String path) {
        return client.get(path)
                .at("/messages")
                .valueStream()
                .map(message -> '"' + message.at("/key").stringValue() + '"')
                .toList();
    }

    private JsonNode act(String queue, String action, List<String> keys) {
        return client.post("/" + queue + "/actions", "{\"action\":\"%s\",\"messages\":%s}".formatted(action, keys));
    }

    private JsonNode ended(String queue, JsonNode task) {
        String path = "/" + queue + "/tasks/" + task.at("/id").stringValue();
        return await().until(
                        () -> client.get(path),
                        found -> List.of("completed", "cancelled", "failed")
                                .contains(found.at("/status").stringValue()));
    }

    private void sendMany(String queue, int number) {
        for (int i = 0; i < number; i += 10) {
            int first = i;
            client.sqs.sendMessageBatch(batch -> batch.queueUrl(queue)
                    .entries(IntStream.range(first, first + 10)
                            .mapToObj(n -> SendMessageBatchRequestEntry.builder()
                                    .id("m" + n)
                                    .messageBody((n % 2 == 0 ? "even " : "odd ") + n)
                                    .build())
                            .toList()));
        }
    }

    @Test
    void selectedMessagesAreDeletedAndAReceivedOneIsLeftToItsConsumer() {
        String queue = client.createQueue("selected");
        client.send(queue, "received", "deleted", "kept");
        List<String> keys = keys("/selected/messages?order=oldest");
        client.sqs.receiveMessage(request -> request.queueUrl(queue));

        JsonNode result = act("selected", "delete", keys.subList(0, 2));

        assertThat(result.at("/done").intValue()).isEqualTo(1);
        assertThat(result.at("/changed").intValue()).isEqualTo(1);
        assertThat(client.get("/selected/messages?order=oldest").at("/messages"))
                .extracting(message -> message.at("/body").stringValue())
                .containsExactlyInAnyOrder("received", "kept");
    }

    @Test
    @Slow
    void allMatchingMessagesAreDeletedWhileTheQueueIsInUse() {
        String queue = client.createQueue("used");
        sendMany(queue, 3_000);
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<List<String>> consumer = Background.call(() -> {
            List<String> received = new ArrayList<>();
            while (!over.get()) {
                List<Message> messages = client.sqs
                        .receiveMessage(request -> request.queueUrl(queue).maxNumberOfMessages(10))
                        .messages();
                messages.forEach(message -> received.add(message.body()));
                if (!messages.isEmpty()) {
                    client.sqs.deleteMessageBatch(batch -> batch.queueUrl(queue)
                            .entries(messages.stream()
                                    .map(message -> DeleteMessageBatchRequestEntry.builder()
                                            .id("m" + message.messageId())
                                            .receiptHandle(message.receiptHandle())
                                            .build())
                                    .toList()));
                }
            }
            return received;
        });

        JsonNode done = ended("used", client.post("/used/tasks?search=EVEN", "{\"action\":\"delete\"}"));
        over.set(true);
        List<String> received = consumer.join();

        assertThat(done.at("/status").stringValue()).isEqualTo("completed");
        assertThat(done.at("/done").intValue() + done.at("/changed").intValue())
                .isEqualTo(done.at("/selected").intValue());
        await().untilAsserted(() -> assertThat(
                        client.get("/used/messages?search=even&limit=1").at("/messages"))
                .isEmpty());
        assertThat(received).doesNotHaveDuplicates();
        assertThat(done.at("/done").intValue()
                        + received.stream()
                                .filter(body -> body.startsWith("even"))
                                .count())
                .as("each message was either deleted by the task or received")
                .isEqualTo(1_500);
    }

    @Test
    void aTaskCountsItsMessagesFirstAndDoesNothingUntilStarted() {
        client.send(client.createQueue("counted"), "a", "b", "c");

        JsonNode task = client.post("/counted/tasks", "{\"action\":\"delete\",\"start\":false}");
        String path = "/counted/tasks/" + task.at("/id").stringValue();
        await().until(() -> client.get(path).at("/status").stringValue().equals("selected"));

        assertThat(client.get(path).at("/selected").intValue()).isEqualTo(3);
        assertThat(client.get("/counted/messages").at("/messages")).hasSize(3);
        client.post(path + "/start", "{}");
        assertThat(ended("counted", task).at("/done").intValue()).isEqualTo(3);
        assertThat(client.get("/counted/messages").at("/messages")).isEmpty();
        assertThat(client.get("/counted").at("/tasks/0/done").intValue()).isEqualTo(3);
        assertThat(client.post(path + "/start", "{}").at("/detail").stringValue())
                .contains("completed");
    }

    @Test
    void aTaskCanBeStopped() {
        client.send(client.createQueue("stopped"), "a", "b", "c", "d", "e");
        JsonNode task = client.post("/stopped/tasks", "{\"action\":\"delete\",\"perSecond\":1}");
        String path = "/stopped/tasks/" + task.at("/id").stringValue();
        await().until(() -> client.get(path).at("/done").intValue() > 0);

        assertThat(client.status("DELETE", path)).isEqualTo(204);

        int done = ended("stopped", task).at("/done").intValue();
        assertThat(client.get("/stopped/messages").at("/messages")).hasSize(5 - done);
        assertThat(client.status("GET", "/stopped/tasks/unknown")).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/actions | {\"action\":\"destroy\",\"messages\":[\"0.1.1\"]} | action must be delete, release, redrive or replay",
                "/actions | {\"action\":\"delete\",\"messages\":[]} | 1 to 10000 messages",
                "/actions | {\"action\":\"delete\",\"messages\":[\"x\"]} | must come from an earlier response",
                "/tasks | {\"action\":\"delete\",\"perSecond\":0} | perSecond is 0, but must be between 1 and 1000000",
                "/tasks?text=a | {\"action\":\"delete\"} | Unknown parameter text"
            })
    void invalidRequestsAreExplainedAndChangeNothing(String path, String body, String text) {
        client.send(client.createQueue("strict"), "a");

        assertThat(client.post("/strict" + path, body).at("/detail").stringValue())
                .contains(text);
        assertThat(client.get("/strict/messages").at("/messages")).hasSize(1);
    }
}
