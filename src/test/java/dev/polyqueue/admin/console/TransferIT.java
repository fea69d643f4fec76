package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.model.Message;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Messages that are exported into a file, and imported from it. */
class TransferIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private HttpResponse<String> export(String path) {
        String account = "account=" + client.account;
        return client.request(
                "GET", "/_polyqueue/queues" + path + (path.contains("?") ? "&" : "?") + account, Map.of());
    }

    private JsonNode load(String path, String file) {
        String own = path.contains("account=") ? "" : "?account=" + client.account;
        HttpResponse<String> response = Http.send(
                HttpRequest.newBuilder(URI.create(TestServer.shared().url() + "/_polyqueue/queues" + path + own))
                        .header("Content-Type", "application/x-ndjson")
                        .POST(BodyPublishers.ofString(file)));
        return JsonMapper.shared().readTree(response.body());
    }

    private List<String> bodies(String path) {
        return client.get(path)
                .at("/messages")
                .valueStream()
                .map(message -> message.at("/body").stringValue())
                .toList();
    }

    @Test
    void aFileOfAnyLengthThatIsSentAsAFormIsToldItsContentType() {
        client.createQueue("to");
        String url = TestServer.shared().url() + "/_polyqueue/queues/to/import?account=" + client.account;

        for (int lines : List.of(1, 22, 1_000)) {
            HttpResponse<String> response = Http.send(Http.request(url)
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString("{\"body\":\"a\"}\n".repeat(lines))));

            assertThat(response.body()).as("%d lines", lines).contains("Content-Type: application/x-ndjson");
        }
        assertThat(bodies("/to/messages")).isEmpty();
    }

    @Test
    void anExportedFileBringsTheSameMessagesIntoAnotherQueue() {
        String body = "{\"name\":\"Zoë\"}\n</script>" + "x".repeat(100_000);
        String from = client.createQueue("from");
        client.sendWithAttribute(from, body, "color", "red");
        client.send(from, "second");
        client.createQueue("to");

        HttpResponse<String> file = export("/from/export");

        assertThat(file.headers().firstValue("Content-Disposition"))
                .hasValueSatisfying(disposition ->
                        assertThat(disposition).contains("attachment").contains("from.ndjson"));
        JsonNode done = load("/to/import", file.body());
        assertThat(done.at("/sent").intValue()).isEqualTo(2);
        assertThat(done.at("/refusals")).isEmpty();
        JsonNode first = client.get("/to/messages?attribute.color=red").at("/messages/0");
        assertThat(client.get("/to/messages/" + first.at("/key").stringValue())
                        .at("/body")
                        .stringValue())
                .isEqualTo(body);
        assertThat(bodies("/to/messages")).contains("second");
    }

    @Test
    void anExportIsAsciiSoThatNoCodePageChangesIt() {
        String text = "Zürich 東京 🙂";
        client.sendWithAttribute(client.createQueue("from"), text, "city", text);
        client.createQueue("to");

        String file = export("/from/export").body();
        load("/to/import", new String(file.getBytes(StandardCharsets.UTF_8), Charset.forName("IBM437")));

        assertThat(file).isASCII().contains("rich ");
        assertThat(bodies("/to/messages?attribute.city=" + ConsoleClient.encode(text)))
                .containsExactly(text);
    }

    @Test
    void onlyMatchingOrSelectedMessagesAreExported() {
        String queue = client.createQueue("some");
        client.sendWithAttribute(queue, "red one", "color", "red");
        client.send(queue, "another", "a third");
        String key =
                client.get("/some/messages?search=third").at("/messages/0/key").stringValue();

        assertThat(export("/some/export?attribute.color=red").body())
                .contains("red one")
                .doesNotContain("another");
        assertThat(export("/some/export?messages=" + key).body())
                .contains("a third")
                .doesNotContain("another");
        assertThat(export("/some/export?state=delayed").body()).isEmpty();
        assertThat(export("/some/export?color=red").statusCode()).isEqualTo(400);
    }

    @Test
    @Slow
    void aLargeQueueIsExportedCompletelyWhileItsMessagesAreReceived() {
        String queue = client.createQueue("large");
        for (int i = 0; i < 2_000; i += 10) {
            int begin = i;
            client.sqs.sendMessageBatch(batch -> batch.queueUrl(queue)
                    .entries(IntStream.range(begin, begin + 10)
                            .mapToObj(n -> SendMessageBatchRequestEntry.builder()
                                    .id("m" + n)
                                    .messageBody("<" + n + ">" + " ".repeat(3_000) + ".")
                                    .build())
                            .toList()));
        }
        Thread consumer = new Thread(() -> {
            for (int i = 0; i < 100; i++) {
                client.sqs.receiveMessage(request ->
                        request.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(600));
            }
        });
        consumer.start();

        List<String> exported = new ArrayList<>();
        export("/large/export")
                .body()
                .lines()
                .map(line -> JsonMapper.shared().readTree(line).at("/body").stringValue())
                .forEach(body -> exported.add(body.substring(0, body.indexOf('>') + 1)));

        assertThat(exported)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 2_000).mapToObj(n -> "<" + n + ">").toList());
    }

    @Test
    void onlyAMessageOfMoreThanOneMebibyteNeedsALargerRequest() {
        client.createQueue("parts");
        String path = "/parts/import/check?from=start&more=true&account=" + client.account;
        String unfinished = "{\"body\": \"" + "x".repeat(1 << 20);

        assertThat(List.of(800_000, 1 << 20))
                .map(length -> load(path, unfinished.substring(0, length))
                        .at("/part/nextBytes")
                        .intValue())
                .containsExactly(1 << 20, 2 << 20);
    }

    @Test
    void anInvalidMessageStopsTheWholeRequestAndADuplicateOnlyItself() {
        client.createFifoQueue("checked.fifo");
        String file = """
                {"body": "1", "messageGroup": "g"}

                {"body": "2", "messageGroup": "g", "priority": 8}
                {"body": "1", "messageGroup": "g"}
                {"body": "3", "messageGroup": "g"}
                """;
        String invalid = file + "{\"body\": \"\", \"messageGroup\": \"g\"}";

        assertThat(load("/checked.fifo/import", invalid).at("/detail").stringValue())
                .contains("refuses 1 of 5 messages", "Line 6 (message 5): ");
        assertThat(load("/checked.fifo/import/check", invalid).at("/refusals").findValuesAsString("line"))
                .containsExactly("6");
        assertThat(load("/checked.fifo/import/check", file).at("/refused").intValue())
                .isZero();
        assertThat(bodies("/checked.fifo/messages")).isEmpty();

        JsonNode done = load("/checked.fifo/import", file);

        assertThat(done.at("/sent").intValue()).isEqualTo(3);
        assertThat(done.at("/refusals").findValuesAsString("line")).containsExactly("4");
        assertThat(done.at("/leftOut/0").stringValue()).isEqualTo("priority");
        assertThat(bodies("/checked.fifo/messages")).containsExactly("1", "2", "3");
    }

    @Test
    void messagesFromOneApiCanBeImportedIntoAnother() {
        TestQueue mns = Mns.shared().queue();
        String queue = client.createQueue("mixed");
        client.sendWithAttribute(queue, "moved", "color", "red");
        String path = "/" + mns.name() + "/import?convertBodies=true&api=MNS&account=" + Mns.ACCOUNT;

        JsonNode done = load(path, export("/mixed/export").body());

        assertThat(done.at("/sent").intValue()).isEqualTo(1);
        Message received = mns.one();
        assertThat(received.getMessageBody()).isEqualTo("moved");
        assertThat(received.getUserProperties().get("color").getStringValue()).isEqualTo("red");

        String back = client.request(
                        "GET", "/_polyqueue/queues/" + mns.name() + "/export?api=MNS&account=" + Mns.ACCOUNT, Map.of())
                .body();
        assertThat(load("/mixed/import?convertBodies=false&account=" + client.account, back)
                        .at("/sent")
                        .intValue())
                .isEqualTo(1);
        assertThat(client.get("/mixed/messages?attribute.color=red").at("/messages"))
                .hasSize(2);
    }
}
