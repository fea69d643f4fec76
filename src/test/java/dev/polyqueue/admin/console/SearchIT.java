package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.Message;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How messages are found in a queue. */
class SearchIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    private List<String> bodies(String path) {
        return client.get(path)
                .at("/messages")
                .valueStream()
                .map(message -> message.at("/body").stringValue())
                .toList();
    }

    private List<String> search(String queue, String text) {
        return bodies("/" + queue + "/messages?search=" + ConsoleClient.encode(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "order 4711 | ORDER 4711",
                "{\"a\": [1.5]} | {\"A\": [1.5]}",
                "ZÜRICH | zürich",
                "Привет, мир | ПРИВЕТ, МИР",
                "100% (sure) ^a$ *b* \\d+ | 100% (SURE) ^A$ *B* \\D+",
                "مرحبا | مرحبا",
                "a''b; DROP -- | A''B; drop --"
            })
    void textSearchIgnoresCase(String body, String text) {
        client.send(client.createQueue("texts"), "before", "<" + body + ">", "after");

        assertThat(search("texts", text)).containsExactly("<" + body + ">");
        assertThat(search("texts", text + "x")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".fifo"})
    void aMessageIsFoundByItsId(String suffix) {
        String queue = client.createQueue(
                "known" + suffix, suffix.isEmpty() ? Map.of() : Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
        List<String> ids = List.of("a", "b", "c").stream()
                .map(body -> client.sqs
                        .sendMessage(message -> message.queueUrl(queue)
                                .messageBody(body)
                                .messageGroupId("g")
                                .messageDeduplicationId(suffix.isEmpty() ? null : body))
                        .messageId())
                .toList();

        assertThat(search("known" + suffix, " " + ids.get(1) + " ")).containsExactly("b");
        client.sqs.receiveMessage(request -> request.queueUrl(queue).maxNumberOfMessages(10));
        assertThat(search("known" + suffix, ids.get(1))).containsExactly("b");

        String byId = "/known" + suffix + "/messages?search=" + ids.get(1);
        String past = "2000-01-01T00:00:00Z";
        assertThat(bodies(byId + "&state=inFlight&sentAfter=" + past)).containsExactly("b");
        assertThat(List.of("state=visible", "source=other", "sentBefore=" + past, "sentAfter=2200-01-01T00:00:00Z"))
                .allSatisfy(other -> assertThat(bodies(byId + "&" + other)).isEmpty());
    }

    @Test
    void anMnsMessageIsFoundByItsIdToo() {
        TestQueue queue = Mns.shared().queue();
        queue.put("a");
        Message wanted = queue.put("b");

        assertThat(bodies("/" + queue.name() + "/messages?api=MNS&account=" + Mns.ACCOUNT + "&search="
                        + wanted.getMessageId()))
                .containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"newest", "oldest"})
    void messagesAreFoundBySendTime(String order) {
        String queue = client.createQueue("timed");
        ClockRegistry clocks = TestServer.shared().bean(ClockRegistry.class);
        clocks.freeze(client.account);
        long start = clocks.now(client.account);
        for (String body : List.of("first", "second", "third")) {
            client.send(queue, body);
            clocks.advance(client.account, Duration.ofHours(1));
        }
        client.sqs.receiveMessage(
                request -> request.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(0));
        String range = "&sentAfter=%s&sentBefore=%s"
                .formatted(
                        Instant.ofEpochMilli(start + 1),
                        Instant.ofEpochMilli(start + Duration.ofHours(2).toMillis()));

        assertThat(bodies("/timed/messages?order=" + order + range)).containsExactly("second");
        assertThat(bodies("/timed/messages?order=" + order + range.substring(0, range.lastIndexOf('&'))))
                .containsExactlyInAnyOrder("second", "third");
    }

    @Test
    void searchingByMessageGroupExcludesOtherGroups() {
        String queue = client.createQueue(
                "grouped.fifo",
                Map.of(
                        QueueAttributeName.FIFO_QUEUE, "true",
                        QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true"));
        for (String group : List.of("a", "b", "bb", "c")) {
            for (int i = 0; i < 3; i++) {
                String body = group + i;
                client.sqs.sendMessage(
                        message -> message.queueUrl(queue).messageBody(body).messageGroupId(group));
            }
        }

        assertThat(bodies("/grouped.fifo/messages?messageGroup=b")).containsExactly("b0", "b1", "b2");
        assertThat(bodies("/grouped.fifo/messages?messageGroup=b&search=B1")).containsExactly("b1");
        assertThat(bodies("/grouped.fifo/messages?messageGroup=d")).isEmpty();
    }

    @Test
    void theMessageGroupFilterAlsoWorksOnAStandardQueue() {
        String queue = client.createQueue("fair");
        client.send(queue, "none");
        for (String name : List.of("a", "b")) {
            client.sqs.sendMessage(
                    message -> message.queueUrl(queue).messageBody(name).messageGroupId(name));
        }

        assertThat(bodies("/fair/messages?messageGroup=b")).containsExactly("b");
        assertThat(client.read("/search?messageGroup=b").at("/results")).hasSize(1);
        client.post("/fair/tasks?messageGroup=b", "{\"action\":\"delete\"}");
        await().untilAsserted(() -> assertThat(bodies("/fair/messages")).containsExactlyInAnyOrder("none", "a"));
    }

    @Test
    void messagesAreFoundByAnAttributeThatTheyLack() {
        String queue = client.createQueue("lacking");
        client.sendWithAttribute(queue, "with", "error", "Timeout");
        client.send(queue, "without");

        assertThat(bodies("/lacking/messages?withoutAttribute=error")).containsExactly("without");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sentAfter=yesterday", "sentBefore=1", "misspelt=a"})
    void invalidCriteriaAreRefused(String criteria) {
        client.createQueue("strict-search");

        assertThat(client.status("GET", "/strict-search/messages?" + criteria)).isEqualTo(400);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Ways to hide the text of a JSON body from a plain search. */
    static Stream<UnaryOperator<String>> encodings() {
        return Stream.of(
                SearchIT::base64,
                json -> json.replace("ü", "\\u00fc"),
                json -> "\"" + base64(json) + "\"",
                json -> "{\"TopicArn\":\"arn\",\"Message\":\"" + base64(json) + "\"}",
                json -> "<Notification><Message>" + base64(json) + "</Message></Notification>",
                json -> "{\"specversion\":\"1.0\",\"data_base64\":\"" + base64(json) + "\"}",
                json -> "{\"body\":\"" + base64(json) + "\",\"content-type\":\"application/json\",\"properties\":{}}");
    }

    @ParameterizedTest
    @MethodSource("encodings")
    @Slow
    void listsExportsAndTasksSelectByTheContentInsideEncodingsAndEnvelopes(UnaryOperator<String> encoding) {
        String padding = "x".repeat(400);
        String wanted = encoding.apply("{\"note\":\"" + padding + "\",\"city\":\"Zürich\"}");
        String other = encoding.apply("{\"city\":\"Lübeck\"}");
        client.send(client.createQueue("encoded"), wanted, other);
        String search = "search=" + ConsoleClient.encode("ZÜRICH");

        for (String filter : List.of(search, "body.city=Z%C3%BCrich", "bodyContains=Z%C3%BCrich")) {
            assertThat(client.get("/encoded/messages?field=city,none&" + filter).at("/messages"))
                    .as(filter)
                    .singleElement()
                    .satisfies(message -> {
                        assertThat(message.at("/excerpt").stringValue())
                                .startsWith("…x")
                                .endsWith("\"Zürich\"}");
                        assertThat(message.at("/fields")).hasToString("{\"city\":\"Zürich\"}");
                    });
        }
        String export = "/_polyqueue/queues/encoded/export?account=" + client.account + "&" + search;
        assertThat(client.request("GET", export, Map.of()).body().lines())
                .map(line -> JsonMapper.shared().readTree(line).at("/body").stringValue())
                .containsExactly(wanted);
        client.post("/encoded/tasks?" + search, "{\"action\":\"delete\"}");
        await().untilAsserted(() -> assertThat(bodies("/encoded/messages")).containsExactly(other));
    }

    /** The bodies of all pages. */
    private List<String> allBodies(String path) {
        List<String> bodies = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = client.get(path + after);
            page.at("/messages")
                    .forEach(message -> bodies.add(message.at("/decodedBody")
                            .asString(message.at("/body").stringValue())));
            after = page.has("next") ? "&after=" + page.at("/next").stringValue() : "";
        } while (!after.isEmpty());
        return bodies;
    }

    @Test
    void pagesOfEncodedMessagesHaveEachMatchOnce() {
        String queue = client.createQueue("paged");
        List<String> texts = IntStream.range(0, 24)
                .mapToObj(i -> (i % 12 < 7 ? "miss " : "hit ") + i)
                .toList();
        texts.forEach(text -> client.send(queue, base64(text)));

        assertThat(allBodies("/paged/messages?search=hit&order=oldest&limit=2"))
                .isEqualTo(texts.stream().filter(text -> text.startsWith("hit")).toList());
    }

    @Test
    void resultsAreInSendOrderRegardlessOfPriorityAndState() {
        String own = "?api=MNS&account=" + client.account;
        client.sendJson("POST", "/_polyqueue/queues" + own, "{\"name\":\"ranked\"}");
        List<Integer> priorities = List.of(8, 1, 16, 8, 3);
        for (int i = 0; i < priorities.size(); i++) {
            client.post(
                    "/ranked/messages" + own,
                    "{\"body\":\"%d\",\"priority\":%d,\"delay\":%d}".formatted(i, priorities.get(i), i == 0 ? 600 : 0));
        }
        String plain = client.createQueue("plain");
        client.send(plain, "0", "1", "2");
        client.sqs.receiveMessage(request -> request.queueUrl(plain).visibilityTimeout(600));

        assertThat(allBodies("/ranked/messages" + own + "&limit=2")).containsExactly("4", "3", "2", "1", "0");
        assertThat(allBodies("/ranked/messages" + own + "&order=oldest")).containsExactly("0", "1", "2", "3", "4");
        assertThat(allBodies("/plain/messages?order=oldest")).containsExactly("0", "1", "2");
    }
}
