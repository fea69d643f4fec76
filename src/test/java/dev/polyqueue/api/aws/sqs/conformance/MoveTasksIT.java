package dev.polyqueue.api.aws.sqs.conformance;

import static dev.polyqueue.api.aws.sqs.conformance.Sqs.assertError;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.ListMessageMoveTasksResultEntry;
import software.amazon.awssdk.services.sqs.model.Message;

/** Message move tasks: acceptance check 33. */
class MoveTasksIT {

    private static final String INVALID = "InvalidParameterValue";
    private static final String NO_SOURCE =
            "The resource that you specified for the SourceArn parameter doesn't exist.";

    private static final int BACKLOG = 60;

    private final Sqs sqs = Sqs.shared();
    private final RawSqs.Caller http = new RawSqs(sqs.server).as(Sqs.ACCOUNT, Sqs.REGION);
    private final String deadLetters = sqs.standard();
    private final String deadLetterArn = sqs.arn(deadLetters);

    @Test
    @Contract(
            value = {"2.18", "2.19", "5.8", "7.33"},
            evidence = Evidence.RECORDED)
    void withoutADestinationMessagesAreMovedBackToTheirSourceQueues() {
        String one = source();
        String other = source();
        Message first = moveToDeadLetterQueue(one, "one");
        Message second = moveToDeadLetterQueue(other, "other");

        String handle = start(null, null);

        Map<?, ?> decoded = (Map<?, ?>) Json.read(Base64.getDecoder().decode(handle));
        assertThat(decoded.keySet()).isEqualTo(java.util.Set.of("taskId", "sourceArn"));
        assertThat(decoded.get("sourceArn")).isEqualTo(deadLetterArn);
        ListMessageMoveTasksResultEntry done = awaitStatus("COMPLETED");
        assertThat(done.taskHandle()).isNull();
        assertThat(done.sourceArn()).isEqualTo(deadLetterArn);
        assertThat(done.destinationArn()).isNull();
        assertThat(done.maxNumberOfMessagesPerSecond()).isNull();
        assertThat(done.failureReason()).isNull();
        assertThat(done.approximateNumberOfMessagesMoved()).isEqualTo(2);
        assertThat(done.approximateNumberOfMessagesToMove()).isEqualTo(2);
        assertThat(done.startedTimestamp()).isGreaterThan(1_600_000_000_000L);
        Message again = sqs.receiveOne(one);
        assertThat(again.body()).isEqualTo("one");
        assertThat(again.messageId()).isNotEqualTo(first.messageId());
        assertThat(again.attributesAsStrings().get("ApproximateReceiveCount")).isEqualTo("1");
        assertThat(sqs.receiveOne(other).messageId()).isNotEqualTo(second.messageId());
    }

    @Test
    @Contract(value = "5.8", evidence = Evidence.RECORDED)
    void aMoveTaskRespectsItsMaximumRate() {
        String source = source();
        for (String body : List.of("1", "2", "3", "4")) {
            moveToDeadLetterQueue(source, body);
        }
        String destination = sqs.standard();
        long begun = System.nanoTime();
        String handle = start(sqs.arn(destination), 1);

        awaitStatus("COMPLETED");
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(2900));
        assertThat(sqs.bodies(destination)).containsExactlyInAnyOrder("1", "2", "3", "4");
        assertError(400, INVALID, "Only active tasks can be cancelled.", () -> cancel(handle));
    }

    @Test
    @Contract(value = "5.8", evidence = Evidence.RECORDED)
    void aDeadLetterQueueCanHaveOnlyOneRunningMoveTask() {
        fillDeadLetterQueue();
        String destination = sqs.standard();
        String handle = start(sqs.arn(destination), 1);

        ListMessageMoveTasksResultEntry running = tasks(1).get(0);
        assertThat(running.status()).isEqualTo("RUNNING");
        assertThat(running.taskHandle()).isEqualTo(handle);
        assertThat(running.maxNumberOfMessagesPerSecond()).isEqualTo(1);
        assertThat(running.destinationArn()).isEqualTo(sqs.arn(destination));
        assertThat(running.approximateNumberOfMessagesToMove()).isEqualTo(BACKLOG);
        assertError(
                400,
                INVALID,
                "There is already a task running. "
                        + "Only one active task is allowed for a source queue arn at a given time.",
                () -> start(null, null));
        cancel(handle);
    }

    @Test
    @Contract(
            value = {"2.19", "5.8"},
            evidence = Evidence.RECORDED)
    void aCancelledMoveTaskLeavesTheRemainingMessages() {
        fillDeadLetterQueue();
        String destination = sqs.standard();
        String handle = start(sqs.arn(destination), 1);
        await().until(() -> tasks(1).get(0).approximateNumberOfMessagesMoved() >= 1);

        long moved = cancel(handle);

        ListMessageMoveTasksResultEntry cancelled = awaitStatus("CANCELLED");
        assertThat(moved).isBetween(1L, BACKLOG - 1L);
        assertThat(cancelled.taskHandle()).isNull();
        assertThat(visible(destination)).isEqualTo(cancelled.approximateNumberOfMessagesMoved());
        assertThat(visible(deadLetters)).isEqualTo(BACKLOG - cancelled.approximateNumberOfMessagesMoved());
    }

    @Test
    @Contract(value = "5.8", evidence = Evidence.RECORDED)
    void aMoveTaskFailsWhenItsDestinationIsDeleted() {
        fillDeadLetterQueue();
        String destination = sqs.standard();
        start(sqs.arn(destination), 1);
        await().until(() -> tasks(1).get(0).approximateNumberOfMessagesMoved() >= 1);
        sqs.client.deleteQueue(request -> request.queueUrl(destination));

        ListMessageMoveTasksResultEntry failed = awaitStatus("FAILED");
        assertThat(failed.failureReason()).isEqualTo("AWS.SimpleQueueService.NonExistentQueue");
        assertThat(visible(deadLetters)).isEqualTo(BACKLOG - failed.approximateNumberOfMessagesMoved());
    }

    @Test
    @Contract(
            value = {"2.19", "5.8"},
            evidence = Evidence.ASSUMED)
    void messagesWithoutASourceQueueStayAndDoNotBlockTheOthers() {
        String deleted = source();
        String kept = source();
        sqs.send(deadLetters, "sent here");
        moveToDeadLetterQueue(deleted, "of a deleted queue");
        moveToDeadLetterQueue(kept, "one");
        moveToDeadLetterQueue(kept, "two");
        sqs.client.deleteQueue(request -> request.queueUrl(deleted));
        start(null, null);

        ListMessageMoveTasksResultEntry failed = awaitStatus("FAILED");

        assertThat(failed.failureReason()).isEqualTo("CouldNotDetermineMessageSource");
        assertThat(failed.approximateNumberOfMessagesMoved()).isEqualTo(2);
        assertThat(failed.approximateNumberOfMessagesToMove()).isEqualTo(4);
        assertThat(sqs.bodies(kept)).containsExactly("one", "two");
        assertThat(sqs.bodies(deadLetters)).containsExactly("sent here", "of a deleted queue");
    }

    @Test
    @Contract(value = "2.19", evidence = Evidence.RECORDED)
    void runningAndCancelledMoveTasksHaveNoFailureReason() {
        String source = source();
        sqs.send(deadLetters, "sent here");
        for (int i = 0; i < 10; i++) {
            moveToDeadLetterQueue(source, "message " + i);
        }
        String handle = start(null, 1);

        ListMessageMoveTasksResultEntry running =
                await().until(() -> tasks(1).get(0), task -> task.approximateNumberOfMessagesMoved() >= 1);
        cancel(handle);

        assertThat(running.status()).isEqualTo("RUNNING");
        assertThat(running.failureReason()).isNull();
        assertThat(awaitStatus("CANCELLED").failureReason()).isNull();
    }

    @Test
    @Contract(
            value = {"2.18", "7.33"},
            evidence = Evidence.RECORDED)
    void theSourceOfAMoveTaskMustBeADeadLetterQueue() {
        assertError(400, INVALID, "Source queue must be configured as a Dead Letter Queue.", () -> start(null, null));
        source();
        assertError(
                404,
                "ResourceNotFoundException",
                "The resource that you specified for the DestinationArn parameter doesn't exist.",
                () -> start(deadLetterArn + "-unknown", null));
        assertError(
                404,
                "ResourceNotFoundException",
                NO_SOURCE,
                () -> sqs.client.startMessageMoveTask(request -> request.sourceArn(deadLetterArn + "-unknown")));
        assertError(
                404,
                "ResourceNotFoundException",
                NO_SOURCE,
                () -> sqs.client.listMessageMoveTasks(request -> request.sourceArn(deadLetterArn + "-unknown")));
        assertError(
                404,
                "ResourceNotFoundException",
                NO_SOURCE,
                () -> sqs.client.startMessageMoveTask(
                        request -> request.sourceArn(deadLetterArn.replace(Sqs.REGION, "us-west-2"))));
    }

    @Test
    @Contract(value = "2.18", evidence = Evidence.REPORTED)
    void invalidMoveTaskParametersAreRefused() {
        source();
        assertError(
                400,
                INVALID,
                "Source queue arn and destination queue arn cannot be the same.",
                () -> start(deadLetterArn, null));
        String fifo = sqs.arn(sqs.fifo());
        assertError(
                400,
                INVALID,
                "The source queue and destination queue must be of the same queue type.",
                () -> start(fifo, null));
        for (int rate : new int[] {0, 501}) {
            assertError(
                    400,
                    INVALID,
                    "Value for parameter MaxNumberOfMessagesPerSecond is invalid. "
                            + "Reason: You must enter a number that's between 1 and 500.",
                    () -> start(null, rate));
        }
        String format = ": arn:<partition>:<service>:<region>:<account-id>:<resource-id>";
        assertError(
                400,
                INVALID,
                "You must use this format to specify the DestinationArn" + format,
                () -> start("no arn", null));
        assertError(
                400,
                INVALID,
                "You must use this format to specify the SourceArn" + format,
                () -> sqs.client.startMessageMoveTask(request -> request.sourceArn("no arn")));
        for (int results : new int[] {0, 11}) {
            assertError(
                    400,
                    INVALID,
                    "Value for parameter MaxResults is invalid. "
                            + "Reason: You must enter a number that's between 1 and 10.",
                    () -> tasks(results));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no base64!", "bm8ganNvbg==", "e30=", "W10="})
    @Contract(value = "2.19", evidence = Evidence.RECORDED)
    void invalidMoveTaskHandlesAreRefused(String handle) {
        assertError(400, INVALID, "Value for parameter TaskHandle is invalid.", () -> cancel(handle));
    }

    @Test
    @Contract(value = "2.19", evidence = Evidence.RECORDED)
    void unknownMoveTasksAndSourceQueuesAreNotFound() {
        assertError(404, "ResourceNotFoundException", "Task does not exist.", () -> cancel(handle(deadLetterArn)));
        assertError(404, "ResourceNotFoundException", NO_SOURCE, () -> cancel(handle(deadLetterArn + "-unknown")));
    }

    @Test
    @Contract(
            value = {"1.6", "2.18", "2.19"},
            evidence = Evidence.ASSUMED)
    void moveTasksWorkInTheQueryProtocol() {
        fillDeadLetterQueue();
        String destination = sqs.arn(sqs.standard());
        String handle = http.form(
                        "/",
                        "Action=StartMessageMoveTask&MaxNumberOfMessagesPerSecond=1&SourceArn=" + deadLetterArn
                                + "&DestinationArn=" + destination)
                .xml("TaskHandle");
        RawSqs.Answer listed = http.form("/", "Action=ListMessageMoveTasks&SourceArn=" + deadLetterArn);
        assertThat(listed.xmls("ListMessageMoveTasksResultEntry")).hasSize(1);
        assertThat(listed.xml("TaskHandle")).isEqualTo(handle);
        assertThat(listed.xml("Status")).isEqualTo("RUNNING");
        assertThat(listed.xml("ApproximateNumberOfMessagesToMove")).isEqualTo(String.valueOf(BACKLOG));
        RawSqs.Answer cancelled = http.form("/", "Action=CancelMessageMoveTask&TaskHandle=" + handle);
        assertThat(Integer.parseInt(cancelled.xml("ApproximateNumberOfMessagesMoved")))
                .isBetween(0, BACKLOG - 1);
        awaitStatus("CANCELLED");
    }

    private static String handle(String sourceArn) {
        String text = "{\"taskId\":\"b6a9a5a0-0000-4000-8000-000000000000\",\"sourceArn\":\"" + sourceArn + "\"}";
        return Base64.getEncoder().encodeToString(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /** Sends so many messages that a task with a rate of one per second is still running when the test checks it. */
    private void fillDeadLetterQueue() {
        source();
        for (int i = 0; i < BACKLOG; i++) {
            sqs.send(deadLetters, "message " + i);
        }
    }

    private long visible(String queue) {
        return Long.parseLong(sqs.attributes(queue).get("ApproximateNumberOfMessages"));
    }

    /** A new queue whose messages go to the dead-letter queue at the second receive. */
    private String source() {
        return sqs.create(Map.of(
                "VisibilityTimeout",
                "0",
                "RedrivePolicy",
                "{\"deadLetterTargetArn\":\"" + deadLetterArn + "\",\"maxReceiveCount\":1}"));
    }

    private Message moveToDeadLetterQueue(String source, String body) {
        sqs.send(source, body);
        Message message = sqs.receiveOne(source);
        assertThat(sqs.receive(source)).isEmpty();
        return message;
    }

    private String start(@Nullable String destination, @Nullable Integer rate) {
        return sqs.client
                .startMessageMoveTask(request -> request.sourceArn(deadLetterArn)
                        .destinationArn(destination)
                        .maxNumberOfMessagesPerSecond(rate))
                .taskHandle();
    }

    private long cancel(String handle) {
        return sqs.client
                .cancelMessageMoveTask(request -> request.taskHandle(handle))
                .approximateNumberOfMessagesMoved();
    }

    private List<ListMessageMoveTasksResultEntry> tasks(int limit) {
        return sqs.client
                .listMessageMoveTasks(
                        request -> request.sourceArn(deadLetterArn).maxResults(limit))
                .results();
    }

    private ListMessageMoveTasksResultEntry awaitStatus(String status) {
        await().untilAsserted(() -> assertThat(tasks(10).get(0).status()).isEqualTo(status));
        return tasks(1).get(0);
    }
}
