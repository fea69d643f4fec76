package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import dev.polyqueue.testing.UsesServerPair;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** How the server applies {@code copyTo} and {@code moveTo} when it starts. */
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Order(1)
@Extended
class ForwardingStartIT {

    private static final Path ELASTICMQ = Path.of("src", "test", "resources", "queuefile", "elasticmq.conf");

    @TempDir
    private Path folder;

    private final TestDatabase database = TestPostgres.newDatabase();

    private TestServer start(Path file) {
        return TestServer.on(database, "polyqueue.queues=" + file);
    }

    private Path file(String queues) {
        return QueueFileFixture.file(folder, "q.yaml", "sqs: {queues: [" + queues + "]}");
    }

    private void apply(TestServer server, String queues) {
        QueueFileFixture.apply(server, file(queues));
    }

    private static SqsClient client(TestServer server) {
        return SdkClients.sqs(server.url(), "x", "us-east-1");
    }

    private static String send(SqsClient sqs, String queue, String body) {
        String url = sqs.getQueueUrl(wanted -> wanted.queueName(queue)).queueUrl();
        return sqs.sendMessage(message -> message.queueUrl(url).messageBody(body))
                .messageId();
    }

    /** Receives and deletes the messages of a queue. */
    private static List<Message> take(SqsClient sqs, String queue) {
        String url = sqs.getQueueUrl(wanted -> wanted.queueName(queue)).queueUrl();
        List<Message> messages = sqs.receiveMessage(
                        wanted -> wanted.queueUrl(url).maxNumberOfMessages(10))
                .messages();
        messages.forEach(
                message -> sqs.deleteMessage(done -> done.queueUrl(url).receiptHandle(message.receiptHandle())));
        return messages;
    }

    private static List<String> bodies(SqsClient sqs, String queue) {
        return take(sqs, queue).stream().map(Message::body).toList();
    }

    @Test
    void aCompleteElasticMqFileWorksUnchanged(CapturedOutput output) {
        for (String body : List.of("first start", "second start")) {
            try (TestServer server = start(ELASTICMQ);
                    SqsClient sqs = SdkClients.sqs(server.url(), "x", "eu-north-1")) { // any region will do
                String id = send(sqs, "intake", body);
                assertThat(bodies(sqs, "intake-archive")).containsExactly(body);
                assertThat(take(sqs, "intake-next"))
                        .extracting(Message::messageId)
                        .containsExactly(id);
                String intake = server.url() + "/000000000000/intake";
                assertThat(sqs.getQueueAttributes(
                                        queue -> queue.queueUrl(intake).attributeNames(QueueAttributeName.ALL))
                                .attributesAsStrings())
                        .containsEntry("ApproximateNumberOfMessagesDelayed", "0")
                        .containsEntry("DelaySeconds", "5")
                        .doesNotContainKeys("copyTo", "moveTo");
            }
        }
        assertThat(output)
                .contains("Applied " + ELASTICMQ + ": 4 created, 0 changed, 0 unchanged")
                .contains("Applied " + ELASTICMQ + ": 0 created, 0 changed, 4 unchanged")
                .doesNotContain("does not exist. Messages stay in");
    }

    /** A queue belongs to the region in which it was created, and an ElasticMQ file sets one region for all clients. */
    @Test
    void queuesThatTheRegionOfAnElasticMqFileHidesAreLogged(CapturedOutput output) {
        try (TestServer server = TestServer.on(database);
                SqsClient sqs = client(server)) {
            sqs.createQueue(queue -> queue.queueName("before"));
        }
        start(ELASTICMQ).close();
        assertThat(output)
                .contains(
                        "Clients cannot reach the SQS queues in us-east-1 because all requests use the region elasticmq.");
    }

    @Test
    void queuesThatAreHiddenWithoutTheElasticMqFileAreLogged(CapturedOutput output) {
        start(ELASTICMQ).close();
        assertThat(output).doesNotContain("All SQS queues are in elasticmq");

        TestServer.on(database).close();
        assertThat(output)
                .contains("All SQS queues are in elasticmq, and only requests signed for a queue's region can find it."
                        + " To let all clients use one region, set POLYQUEUE_AWS_REGION to that region"
                        + " and POLYQUEUE_AWS_ONE_REGION to true");
    }

    @Test
    void startupLogsThatNoQueueBelongsToTheAccount(CapturedOutput output) {
        start(file("{name: a, account: '123456789012'}")).close();
        assertThat(output).contains("There are no SQS queues in the account 000000000000,");
    }

    @Test
    @UsesServerPair
    void copyToAndMoveToChangeOnlyIfTheQueueFileNamesThem(CapturedOutput output) {
        TestServer server = ServerPair.first();
        apply(server, "{name: a}, {name: b}, {name: c}");
        try (SqsClient sqs = client(server)) {
            send(sqs, "a", "one");
            assertThat(bodies(sqs, "a")).containsExactly("one");
            apply(ServerPair.second(), "{name: a, copyTo: b, moveTo: c}");
            send(sqs, "a", "two"); // at once, on the server that has not applied the file
            assertThat(bodies(sqs, "b")).containsExactly("two");
            assertThat(bodies(sqs, "c")).containsExactly("two");

            String a = server.url() + "/000000000000/a";
            sqs.setQueueAttributes(
                    queue -> queue.queueUrl(a).attributes(Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "7")));

            apply(server, "{name: a, moveTo: ''}");
            send(sqs, "a", "three");
            assertThat(bodies(sqs, "a")).containsExactly("three");
            assertThat(SdkClients.attributes(sqs, server.url() + "/000000000000/a"))
                    .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "7");
            assertThat(bodies(sqs, "b")).containsExactly("three");
            assertThat(take(sqs, "c")).isEmpty();
        }
        assertThat(output)
                .contains("Changed SQS queue a: copyTo (none) -> b, moveTo (none) -> c (")
                .contains("Changed SQS queue a: moveTo c -> (none) (");
    }

    @Test
    @UsesExclusiveServer
    void messagesStayInTheirQueueWhileCopyToAndMoveToQueuesAreMissing(CapturedOutput output) {
        TestServer server = SharedServer.EXCLUSIVE.get();
        apply(server, "{name: left, copyTo: gone, moveTo: gone-too}, {name: gone}, {name: gone-too}");
        try (SqsClient sqs = client(server)) {
            for (String name : List.of("gone", "gone-too")) {
                sqs.deleteQueue(queue -> queue.queueUrl(server.url() + "/000000000000/" + name));
            }
            String one = send(sqs, "left", "one");
            String two = send(sqs, "left", "two");
            assertThat(take(sqs, "left")).extracting(Message::messageId).containsExactlyInAnyOrder(one, two);

            for (String name : List.of("gone", "gone-too")) {
                sqs.createQueue(queue -> queue.queueName(name));
            }
            send(sqs, "left", "three");
            assertThat(bodies(sqs, "gone")).containsExactly("three");
            assertThat(bodies(sqs, "gone-too")).containsExactly("three");
        }
        assertThat(output.getOut().lines().filter(line -> line.contains("does not exist. Messages stay in")))
                .hasSize(2)
                .anyMatch(
                        line -> line.endsWith("The SQS queue gone, which is the copyTo target of left, does not exist."
                                + " Messages stay in left until it is created"))
                .anyMatch(line -> line.contains("gone-too, which is the moveTo target of left"));
    }

    @Test
    @UsesExclusiveServer
    void copyToAndMoveToAreCheckedAgainstExistingQueues() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        assertThatThrownBy(() -> apply(server, "{name: a, copyTo: b}, {name: c, moveTo: d}"))
                .hasStackTraceContaining("q.yaml:1:34: the copyTo queue b does not exist in this account and region")
                .hasStackTraceContaining("the moveTo queue d does not exist");
        apply(server, "{name: a, copyTo: b}, {name: b}");
        assertThatThrownBy(() -> apply(server, "{name: b, moveTo: a}"))
                .hasStackTraceContaining("q.yaml:1:34: copyTo and moveTo form a cycle: b -> a -> b");
        apply(server, "{name: a, copyTo: ''}, {name: b, moveTo: a}");
    }
}
