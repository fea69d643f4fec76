package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.console.ArchivingQueue.Held;
import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;

/** The message groups of a FIFO queue. */
class MessageGroupsIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private String queue;

    @BeforeEach
    void createQueue() {
        queue = client.createQueue(
                "ordered.fifo",
                Map.of(
                        QueueAttributeName.FIFO_QUEUE, "true",
                        QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true"));
    }

    private void send(String group, String... bodies) {
        for (String body : bodies) {
            client.sqs.sendMessage(
                    message -> message.queueUrl(queue).messageBody(body).messageGroupId(group));
        }
    }

    private List<Message> receive(int number) {
        return client.sqs
                .receiveMessage(request ->
                        request.queueUrl(queue).maxNumberOfMessages(number).visibilityTimeout(600))
                .messages();
    }

    private List<String> names(String query) {
        return client.get("/ordered.fifo/message-groups" + query)
                .at("/groups")
                .valueStream()
                .map(group -> group.at("/name").stringValue())
                .toList();
    }

    @Test
    void aBlockedGroupIsShownWithTheMessageThatBlocksItAndItsConsumer() {
        send("Ada", "a1", "a2", "a3");
        send("Bob", "b1");
        receive(1);

        JsonNode page = client.get("/ordered.fifo/message-groups");

        assertThat(page.at("/total").intValue()).isEqualTo(2);
        assertThat(page.at("/blocked").intValue()).isEqualTo(1);
        JsonNode blocked = page.at("/groups/0");
        assertThat(blocked.at("/name").stringValue()).isEqualTo("Ada");
        assertThat(blocked.at("/messages").intValue()).isEqualTo(3);
        assertThat(blocked.at("/first/body").stringValue()).isEqualTo("a1");
        assertThat(blocked.at("/first/state").stringValue()).isEqualTo("inFlight");
        assertThat(blocked.at("/holder").stringValue()).isEqualTo("127.0.0.1");
        assertThat(page.at("/groups/1/first/state").stringValue()).isEqualTo("visible");
        assertThat(names("?blocked=true")).containsExactly("Ada");
        assertThat(names("?search=BO")).containsExactly("Bob");
    }

    @Test
    void groupsAreListedByAgeOrByReceivesAndPageByPage() {
        send("first", "1");
        Message first = receive(1).get(0);
        send("second", "2");
        send("third", "3");
        client.sqs.deleteMessage(request -> request.queueUrl(queue).receiptHandle(first.receiptHandle()));
        send("first", "4");
        Message received = receive(1).get(0);

        assertThat(names("")).containsExactly("second", "third", "first");
        assertThat(names("?order=received"))
                .hasSize(3)
                .startsWith(Map.of("2", "second", "3", "third", "4", "first").get(received.body()));
        JsonNode page = client.get("/ordered.fifo/message-groups?limit=2");
        assertThat(names("?limit=2&after=" + page.at("/next").stringValue())).containsExactly("first");
    }

    @Test
    void standardQueuesHaveNoMessageGroups() {
        client.createQueue("plain");

        assertThat(client.status("GET", "/plain/message-groups")).isEqualTo(400);
        assertThat(client.status("GET", "/ordered.fifo/message-groups/batch?messageGroup="))
                .isEqualTo(400);
        assertThat(client.status("GET", "/ordered.fifo/message-groups?order=random"))
                .isEqualTo(400);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO", "MNS_FIFO"})
    void aBatchIsTheSameWhetherOrNotItsConsumerHoldsIt(Kind kind) {
        try (ArchivingQueue fifo = new ArchivingQueue(kind)) {
            String batch = fifo.path("/message-groups/batch?messageGroup=Ada");
            assertThat(fifo.client.listed("body", batch)).isEmpty();
            fifo.send("a1", "a2", "a3");
            assertThat(fifo.client.listed("body", batch)).containsExactly("a1");

            List<Held> held = fifo.receive();
            List<String> received = held.stream().map(Held::body).toList();
            fifo.send("a4");
            assertThat(fifo.client.listed("body", batch)).isEqualTo(received);
            held.forEach(each -> each.hide().accept(0));
            assertThat(fifo.client.listed("body", batch)).isEqualTo(received);
        }
    }

    @Test
    void receivesFromTheSourceQueueMakeNoBatchOfDeadLetters() {
        try (ArchivingQueue fifo = ArchivingQueue.withOneAttempt(Kind.SQS_FIFO)) {
            fifo.send("a1", "a2");
            fifo.receive().forEach(each -> each.hide().accept(0));
            assertThat(fifo.receive()).isEmpty();

            assertThat(fifo.client.listed("body", fifo.deadLetters("/messages")))
                    .hasSize(2);
            assertThat(fifo.client.listed("body", fifo.deadLetters("/message-groups/batch?messageGroup=Ada")))
                    .containsExactly("a1");
        }
    }
}
