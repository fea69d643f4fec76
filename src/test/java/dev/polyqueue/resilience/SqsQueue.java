package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** A standard or FIFO queue of SQS, and the client through which a test uses it. */
record SqsQueue(SqsClient sqs, String name, String url) {

    static final String STANDARD = "";
    static final String FIFO = ".fifo";

    /** Longer than any test. */
    static final Duration VISIBILITY_TIMEOUT = Duration.ofMinutes(10);

    /** Special in PostgreSQL's strings and arrays, depending on its settings. */
    static final String MESSAGE_GROUP = "{\\134\"',NULL}";

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    /** @param suffix {@link #STANDARD} or {@link #FIFO} */
    static SqsQueue create(SqsClient sqs, String suffix) {
        String name = "queue-" + NUMBERS.incrementAndGet() + suffix;
        return new SqsQueue(sqs, name, Clients.createQueue(sqs, name));
    }

    /** The same queue, through a client of another server. */
    SqsQueue through(SqsClient other) {
        return new SqsQueue(other, name, url);
    }

    String arn() {
        return "arn:aws:sqs:us-east-1:000000000000:" + name;
    }

    /** Creates a dead-letter queue, which gets the messages of this one after one receive. */
    SqsQueue addDeadLetterQueue() {
        SqsQueue deadLetters = create(sqs, isFifo() ? FIFO : STANDARD);
        set(
                QueueAttributeName.REDRIVE_POLICY,
                "{\"deadLetterTargetArn\":\"" + deadLetters.arn() + "\",\"maxReceiveCount\":1}");
        return deadLetters;
    }

    void set(QueueAttributeName attribute, String value) {
        sqs.setQueueAttributes(set -> set.queueUrl(url).attributes(Map.of(attribute, value)));
    }

    /** Sends a message. Those of a FIFO queue are all in {@link #MESSAGE_GROUP}. */
    SqsQueue send(String body) {
        return send(List.of(body), index -> MESSAGE_GROUP);
    }

    /**
     * Sends up to ten messages in one request.
     *
     * @param messageGroups by the index of a message; ignored for a standard queue
     */
    SqsQueue send(List<String> bodies, IntFunction<String> messageGroups) {
        List<SendMessageBatchRequestEntry> entries = IntStream.range(0, bodies.size())
                .mapToObj(index -> SendMessageBatchRequestEntry.builder()
                        .id(Integer.toString(index))
                        .messageBody(bodies.get(index))
                        .messageGroupId(isFifo() ? messageGroups.apply(index) : null)
                        .messageDeduplicationId(isFifo() ? UUID.randomUUID().toString() : null)
                        .build())
                .toList();
        assertThat(sqs.sendMessageBatch(send -> send.queueUrl(url).entries(entries))
                        .failed())
                .isEmpty();
        return this;
    }

    /** Receives up to ten messages without waiting. */
    List<Message> receive() {
        return receive(10, 0);
    }

    List<Message> receive(int limit, int waitSeconds) {
        return sqs.receiveMessage(receive -> receive.queueUrl(url)
                        .maxNumberOfMessages(limit)
                        .waitTimeSeconds(waitSeconds)
                        .visibilityTimeout((int) VISIBILITY_TIMEOUT.toSeconds())
                        .messageAttributeNames("All")
                        .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                .messages();
    }

    /** Receives the only visible message, which must be there. */
    Message receiveOne() {
        List<Message> messages = receive();
        assertThat(messages).as("messages of " + name).hasSize(1);
        return messages.get(0);
    }

    /** Waits for a message with long polls. */
    Message awaitMessage() {
        return await("a message in " + name)
                .pollDelay(Duration.ZERO)
                .until(() -> receive(1, 20), messages -> !messages.isEmpty())
                .get(0);
    }

    /** Makes a message visible again. */
    void release(Message message) {
        sqs.changeMessageVisibility(change ->
                change.queueUrl(url).receiptHandle(message.receiptHandle()).visibilityTimeout(0));
    }

    void delete(Message message) {
        sqs.deleteMessage(delete -> delete.queueUrl(url).receiptHandle(message.receiptHandle()));
    }

    void purge() {
        sqs.purgeQueue(purge -> purge.queueUrl(url));
    }

    /** The number of messages: visible, in flight and delayed. */
    int size() {
        return Clients.messagesIn(sqs, url);
    }

    static int receiveCount(Message message) {
        return Integer.parseInt(message.attributes().get(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT));
    }

    private boolean isFifo() {
        return name.endsWith(FIFO);
    }
}
