package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.testing.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** A search of all queues misses no message that becomes a dead letter meanwhile. */
class AllQueuesSearchIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    /** Asks for one result at a time. */
    private List<String> search(Runnable afterFirstPage) {
        JsonNode page = client.read("/search?limit=1");
        List<String> bodies = new ArrayList<>(page.findValuesAsString("body"));
        afterFirstPage.run();
        while (page.has("next")) {
            page = client.read("/search?limit=1&after=" + page.get("next").stringValue());
            bodies.addAll(page.findValuesAsString("body"));
        }
        return bodies;
    }

    @Test
    void aMessageIsFoundIfItMovesToAnOlderQueue() {
        client.send(client.createQueue("dead"), "old");
        String orders = client.createQueueWithDeadLetters("orders", "dead");
        client.send(orders, "moving");

        assertThat(search(() -> client.deadLetterAll(orders, "dead", 2))).contains("old", "moving");
    }

    @Test
    void eachQueueOfAChainIsSearchedOnceAfterAllItsSources() {
        client.send(client.createQueue("dead"), "dead 1", "dead 2");
        client.send(client.createQueueWithDeadLetters("retries", "dead"), "retry");
        client.send(client.createQueueWithDeadLetters("orders", "retries"), "order");
        client.send(client.createQueueWithDeadLetters("mails", "dead"), "mail");

        assertThat(search(() -> {})).containsExactly("order", "mail", "retry", "dead 2", "dead 1");
    }

    @Test
    void queuesThatShareTheirDeadLettersInACircleAreSearchedOnce() {
        client.send(client.createQueue("one"), "1");
        client.send(client.createQueueWithDeadLetters("two", "one"), "2");
        client.sqs.setQueueAttributes(change -> change.queueUrl(client.urlOf("one"))
                .attributesWithStrings(Map.of(
                        "RedrivePolicy",
                        "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:%s:two\",\"maxReceiveCount\":1}"
                                .formatted(client.account))));

        assertThat(search(() -> {})).containsExactly("1", "2");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void anEmptyDeadLetterQueueIsSearchedIfItsSourceHasMessages(Kind kind) {
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(kind)) {
            queue.send("moving");
            String next = queue.client
                    .read("/search?state=visible&limit=1")
                    .required("next")
                    .stringValue();

            queue.receive().getFirst().hide().accept(0);
            assertThat(queue.receive()).isEmpty();

            await().until(
                            () -> queue.client
                                    .read("/search?state=visible&after=" + next)
                                    .findValuesAsString("body"),
                            List.of("moving")::equals);
        }
    }
}
