package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestTopic;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.testing.Background;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/**
 * One of each kind of request that needs the database, in all three APIs and the console. They are prepared first, each
 * with a queue of its own, so that a test can cause a fault and then run them in any order. Each checks its result.
 */
final class Operations {

    /** Special in PostgreSQL's strings, arrays, patterns and byte strings, depending on its settings. */
    private static final String TEXT = "Zürich \\x41 \\134 \\' {\"NULL\"} 100%";

    private final Node node;
    private final SqsClient sqs;
    private final Map<String, Runnable> byName = new LinkedHashMap<>();

    private Operations(Node node) {
        this.node = node;
        this.sqs = node.sqs();
    }

    static Operations prepare(Node node) {
        Operations operations = new Operations(node);
        operations.sqsMessages("standard", SqsQueue.STANDARD);
        operations.sqsMessages("FIFO", SqsQueue.FIFO);
        operations.sqsManagement();
        operations.oci();
        operations.mns();
        return operations;
    }

    /** Runs one after another. */
    void run() {
        byName.forEach(
                (name, operation) -> assertThatCode(operation::run).as(name).doesNotThrowAnyException());
    }

    /** Starts all at once. */
    Map<String, CompletableFuture<?>> start() {
        Map<String, CompletableFuture<?>> started = new LinkedHashMap<>();
        byName.forEach((name, operation) -> started.put(name, Background.run(operation)));
        return started;
    }

    /** Waits until all that were started have ended, and returns the errors by the names of their operations. */
    static Map<String, Throwable> failures(Map<String, CompletableFuture<?>> started) {
        Map<String, Throwable> failures = new LinkedHashMap<>();
        started.forEach((name, result) -> {
            try {
                Background.result("a response to: " + name, result);
            } catch (CompletionException e) {
                failures.put(name, e.getCause());
            }
        });
        return failures;
    }

    private void sqsMessages(String kind, String suffix) {
        SqsQueue empty = node.createQueue(suffix);
        byName.put("send, " + kind, () -> {
            Map<String, MessageAttributeValue> attributes = Map.of(
                    "bytes",
                    MessageAttributeValue.builder()
                            .dataType("Binary")
                            .binaryValue(SdkBytes.fromByteArray(new byte[] {0, '\\', -1}))
                            .build());
            String id = suffix.isEmpty() ? null : "NULL";
            sqs.sendMessage(send -> send.queueUrl(empty.url())
                    .messageBody(TEXT)
                    .messageAttributes(attributes)
                    .messageGroupId(id)
                    .messageDeduplicationId(id));
            assertThat(empty.receiveOne().messageAttributes()).isEqualTo(attributes);
        });

        SqsQueue filled = node.createQueue(suffix).send(TEXT);
        byName.put(
                "receive, " + kind, () -> assertThat(filled.receiveOne().body()).isEqualTo(TEXT));

        SqsQueue releasing = node.createQueue(suffix).send(TEXT);
        Message released = releasing.receiveOne();
        byName.put("change visibility, " + kind, () -> {
            releasing.release(released);
            assertThat(SqsQueue.receiveCount(releasing.receiveOne())).isEqualTo(2);
        });

        SqsQueue deleting = node.createQueue(suffix).send(TEXT);
        Message deleted = deleting.receiveOne();
        byName.put("delete, " + kind, () -> {
            deleting.delete(deleted);
            assertThat(deleting.size()).isZero();
        });

        SqsQueue source = node.createQueue(suffix);
        SqsQueue deadLetters = source.addDeadLetterQueue();
        source.release(source.send(TEXT).receiveOne());
        byName.put("dead-letter and redrive, " + kind, () -> {
            assertThat(source.receive()).isEmpty();
            sqs.startMessageMoveTask(move -> move.sourceArn(deadLetters.arn()));
            assertThat(source.awaitMessage().body()).isEqualTo(TEXT);
        });

        SqsQueue searched = node.createQueue(suffix).send("other").send("<" + TEXT + ">");
        String search = "/queues/" + searched.name() + "/messages?search="
                + URLEncoder.encode(TEXT.toUpperCase(Locale.ROOT), StandardCharsets.UTF_8);
        byName.put(
                "search, " + kind,
                () -> assertThat(node.admin().get(search).at("/messages"))
                        .extracting(message -> message.at("/body").stringValue())
                        .containsExactly("<" + TEXT + ">"));
    }

    private void sqsManagement() {
        byName.put("create an SQS queue", () -> {
            SqsQueue queue = node.createQueue(SqsQueue.STANDARD);
            assertThat(sqs.listQueues(list -> list.queueNamePrefix(queue.name()))
                            .queueUrls())
                    .contains(queue.url());
        });

        SqsQueue tagged = node.createQueue(SqsQueue.STANDARD);
        byName.put("change an SQS queue", () -> {
            sqs.tagQueue(tag -> tag.queueUrl(tagged.url()).tags(Map.of("NULL", "Zürich")));
            assertThat(sqs.listQueueTags(list -> list.queueUrl(tagged.url())).tags())
                    .containsEntry("NULL", "Zürich");
        });

        SqsQueue purged = node.createQueue(SqsQueue.STANDARD).send(TEXT);
        byName.put("purge an SQS queue", () -> {
            sqs.purgeQueue(purge -> purge.queueUrl(purged.url()));
            assertThat(purged.receive()).isEmpty();
        });

        SqsQueue deleted = node.createQueue(SqsQueue.FIFO).send(TEXT);
        byName.put("delete an SQS queue", () -> sqs.deleteQueue(delete -> delete.queueUrl(deleted.url())));
    }

    private void oci() {
        Oci oci = node.oci();
        byName.put("manage an OCI queue", () -> {
            var queue = oci.queue();
            oci.update(queue, changes -> changes.visibilityInSeconds(77));
            assertThat(oci.describe(queue).getVisibilityInSeconds()).isEqualTo(77);
            oci.remove(queue);
        });

        var queue = oci.queue();
        byName.put("put, get and delete in OCI", () -> {
            queue.putTo("NULL", TEXT);
            GetMessage message = queue.one();
            assertThat(message.getContent()).isEqualTo(TEXT);
            assertThat(message.getMetadata().getChannelId()).isEqualTo("NULL");
            queue.delete(message.getReceipt());
        });
    }

    private void mns() {
        Mns mns = node.mns();
        byName.put("manage an MNS queue and a topic", () -> {
            var queue = mns.queue();
            TestTopic.create(mns).subscribe(queue).sdk().delete();
            queue.sdk().delete();
        });

        var queue = mns.queue();
        byName.put("send, receive and delete in MNS", () -> {
            queue.put(TEXT);
            var message = queue.one();
            assertThat(message.getMessageBodyAsRawString()).isEqualTo(TEXT);
            queue.delete(message.getReceiptHandle());
        });

        var subscriber = mns.queue();
        TestTopic topic = TestTopic.create(mns).subscribe(subscriber);
        byName.put("publish to a topic", () -> {
            topic.publish(TEXT);
            assertThat(await("the published message")
                            .pollDelay(Duration.ZERO)
                            .until(subscriber::pop, Objects::nonNull)
                            .getMessageBodyAsRawString())
                    .isEqualTo(TEXT);
        });
    }
}
