package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.conformance.TestTopic;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The history of the test tools is in causal order, also if a waiting consumer gets a message the moment it arrives.
 */
@Slow
@UsesExclusiveServer
class EventOrderIT {

    /** A wrong order would be the outcome of a race, so each case is repeated. */
    private static final int REPETITIONS = 5;

    private static Node node;

    @BeforeAll
    static void connect() {
        node = Node.of(SharedServer.EXCLUSIVE.get());
    }

    @AfterAll
    static void disconnect() {
        node.closeClients();
    }

    @ParameterizedTest
    @ValueSource(strings = {SqsQueue.STANDARD, SqsQueue.FIFO})
    void anSqsMessageIsSentBeforeItIsReceived(String suffix) {
        SqsQueue queue = node.createQueue(suffix);
        for (int i = 0; i < REPETITIONS; i++) {
            String body = newBody();

            queue.delete(whileWaiting(queue::awaitMessage, () -> queue.send(body)));

            assertHistory(body, "sent", "received", "deleted");
        }
    }

    @Test
    void anOciMessageIsSentBeforeItIsReceived() {
        var queue = node.oci().queue();
        for (int i = 0; i < REPETITIONS; i++) {
            String body = newBody();

            whileWaiting(
                    () -> queue.one(get -> get.timeoutInSeconds(30).visibilityInSeconds(600)), () -> queue.put(body));

            assertHistory(body, "sent", "received");
        }
    }

    @ParameterizedTest(name = "through a topic: {0}")
    @ValueSource(booleans = {false, true})
    void anMnsMessageIsSentBeforeItIsReceived(boolean published) {
        var queue = node.mns().queue(settings -> {
            settings.setPollingWaitSeconds(30);
            settings.setVisibilityTimeout(600L);
        });
        TestTopic topic = TestTopic.create(node.mns()).subscribe(queue);
        for (int i = 0; i < REPETITIONS; i++) {
            String body = newBody();

            whileWaiting(queue::one, published ? () -> topic.publish(body) : () -> queue.put(body));
            if (published) {
                assertHistory(body + "&type=published,sent,received", "published", "sent", "received");
            } else {
                assertHistory(body, "sent", "received");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SqsQueue.STANDARD, SqsQueue.FIFO})
    void aMessageIsMovedBeforeItIsReceivedAtItsDestination(String suffix) {
        for (int i = 0; i < REPETITIONS; i++) {
            SqsQueue queue = node.createQueue(suffix);
            SqsQueue deadLetters = queue.addDeadLetterQueue();
            String body = newBody();
            queue.release(queue.send(body).receiveOne());

            deadLetters.release(whileWaiting(deadLetters::awaitMessage, queue::receive));
            whileWaiting(
                    queue::awaitMessage,
                    () -> node.sqs().startMessageMoveTask(move -> move.sourceArn(deadLetters.arn())));

            assertHistory(
                    body,
                    "sent",
                    "received",
                    "released",
                    "deadLettered",
                    "sent",
                    "received",
                    "released",
                    "redriven",
                    "sent",
                    "received");
        }
    }

    /** Runs an action once the receive waits, and returns what is received. */
    private static <T> T whileWaiting(Supplier<T> receive, Runnable action) {
        CompletableFuture<T> received = Background.call(receive);
        node.admin().awaitLongPoll();
        action.run();
        return Background.result("the message", received);
    }

    private static void assertHistory(String body, String... types) {
        assertThat(node.admin().get("/events?body=" + body).at("/events"))
                .extracting(event -> event.at("/type").stringValue())
                .containsExactly(types);
    }

    private static String newBody() {
        return UUID.randomUUID().toString();
    }
}
