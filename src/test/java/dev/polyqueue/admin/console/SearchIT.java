package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.model.Message;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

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
    void textIsFoundInAnyCase(String body, String text) {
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
    }

    @Test
    void aMessageOfMnsIsFoundByItsIdToo() {
        TestQueue queue = Mns.shared().queue();
        queue.put("a");
        Message wanted = queue.put("b");

        assertThat(bodies("/" + queue.name() + "/messages?api=MNS&account=" + Mns.ACCOUNT + "&search="
                        + wanted.getMessageId()))
                .containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"newest", "oldest"})
    void messagesAreFoundByTheTimeOfSending(String order) {
        String queue = client.createQueue("timed");
        Clocks clocks = TestServer.shared().bean(Clocks.class);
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
    void theMessagesOfOneMessageGroupAreFoundWithoutThoseOfOthers() {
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
}
