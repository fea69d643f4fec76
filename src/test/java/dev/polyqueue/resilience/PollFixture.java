package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * The exclusive server, on which all waiting receivers are known, with raw connections for long polls and one regular
 * client.
 */
final class PollFixture implements AutoCloseable {

    private static final int LONG_SECONDS = 600;
    private static final Duration TICK = Duration.ofMillis(1);

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final SqsClient sqs = Clients.sqs(server.url());
    private List<RawConnection> polling = List.of();

    String createQueue(String name) {
        return Clients.createQueue(sqs, name);
    }

    /** Deletes a queue, which ends all its long polls. */
    void deleteQueue(String queueUrl) {
        sqs.deleteQueue(delete -> delete.queueUrl(queueUrl));
    }

    /** Opens connections and sends a long poll on each. */
    List<RawConnection> poll(String queueUrl, int count, int visibilitySeconds) {
        polling = IntStream.range(0, count)
                .mapToObj(i -> {
                    RawConnection client = new RawConnection(server.url());
                    client.send(pollRequest(queueUrl, visibilitySeconds));
                    return client;
                })
                .toList();
        return polling;
    }

    static String pollRequest(String queueUrl, int visibilitySeconds) {
        return RawConnection.request(
                "ReceiveMessage",
                "{\"QueueUrl\":\"" + queueUrl + "\",\"WaitTimeSeconds\":20,\"VisibilityTimeout\":" + visibilitySeconds
                        + "}");
    }

    /**
     * Waits until that many receivers wait and have been served once: a receive sent after them is answered only then.
     */
    void awaitSettled(String queueUrl, int receivers) {
        awaitWaiting(receivers);
        assertThat(receive(queueUrl, 0)).isEmpty();
    }

    void awaitWaiting(int receivers) {
        ReceiverRegistry all = server.bean(ReceiverRegistry.class);
        try {
            await().pollInterval(TICK).until(() -> all.waiting() == receivers);
        } catch (ConditionTimeoutException e) {
            List<RawConnection.Answer> answers = polling.stream()
                    .map(RawConnection::read)
                    .filter(Objects::nonNull)
                    .toList();
            throw new AssertionError(
                    all.waiting() + " instead of " + receivers + " receivers wait; answered are " + answers, e);
        }
    }

    void send(String queueUrl, String body) {
        sqs.sendMessage(send -> send.queueUrl(queueUrl).messageBody(body));
    }

    List<Message> receive(String queueUrl, int waitSeconds) {
        return sqs.receiveMessage(receive -> receive.queueUrl(queueUrl)
                        .maxNumberOfMessages(10)
                        .visibilityTimeout(LONG_SECONDS)
                        .waitTimeSeconds(waitSeconds))
                .messages();
    }

    /** Receives all of these messages. */
    void receiveAll(String queueUrl, List<String> bodies) {
        Set<String> received = new HashSet<>();
        await().pollInterval(TICK).untilAsserted(() -> {
            receive(queueUrl, 1).forEach(message -> received.add(message.body()));
            assertThat(received).containsAll(bodies);
        });
    }

    @Override
    public void close() {
        sqs.close();
    }
}
