package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Sets the database's clock back. Messages that were sent before or after that can still be received at once. */
@Slow
class ClockSetBackIT {

    private static final List<String> QUEUES = List.of("set-back", "set-back.fifo");

    private final DatabaseClock clock = DatabaseClock.create();

    @ParameterizedTest
    @ValueSource(strings = {"PT15S", "PT1H"})
    void settingTheDatabaseClockBackHidesNoMessages(Duration back) {
        try (TestServer server = TestServer.on(clock.database());
                SqsClient sqs = Clients.sqs(server.url())) {
            QUEUES.forEach(queue -> Clients.createQueue(sqs, queue));
            send(sqs, "before");
            clock.setBack(back);
            clock.awaitReading();
            send(sqs, "after");
            assertReceived(sqs, "before", "after");
            send(sqs, "before the restart");
        }
        clock.setBack(back);
        try (TestServer server = TestServer.on(clock.database());
                SqsClient sqs = Clients.sqs(server.url())) {
            send(sqs, "after the restart");
            assertReceived(sqs, "before the restart", "after the restart");
        }
    }

    private static void send(SqsClient sqs, String body) {
        for (String queue : QUEUES) {
            boolean fifo = queue.endsWith(".fifo");
            sqs.sendMessage(send -> send.queueUrl(url(sqs, queue))
                    .messageBody(body)
                    .messageGroupId(fifo ? "group" : null)
                    .messageDeduplicationId(fifo ? UUID.randomUUID().toString() : null));
        }
    }

    private static void assertReceived(SqsClient sqs, String... bodies) {
        for (String queue : QUEUES) {
            List<Message> received = sqs.receiveMessage(
                            receive -> receive.queueUrl(url(sqs, queue)).maxNumberOfMessages(10))
                    .messages();
            assertThat(received).as(queue).extracting(Message::body).containsExactly(bodies);
            received.forEach(message -> sqs.deleteMessage(
                    delete -> delete.queueUrl(url(sqs, queue)).receiptHandle(message.receiptHandle())));
        }
    }

    private static String url(SqsClient sqs, String queue) {
        return sqs.getQueueUrl(get -> get.queueName(queue)).queueUrl();
    }
}
