package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.SendMessageResponse;

/**
 * Where messages arrive that are sent to queues with {@code copyTo} and {@code moveTo}. Each test uses other queues.
 */
class ForwardingIT {

    private static final String FILE = """
            sqs:
              queues:
                - {name: copied, copyTo: copy}
                - {name: copy}
                - {name: moved, moveTo: there}
                - {name: there}
                - {name: batched, copyTo: batch-copy, moveTo: batch-end}
                - {name: batch-copy}
                - {name: batch-end}
                - {name: first, copyTo: second, moveTo: third}
                - {name: second, copyTo: third, moveTo: fourth}
                - {name: third, copyTo: fifth}
                - {name: fourth}
                - {name: fifth}
                - {name: ordered.fifo, FifoQueue: true, ContentBasedDeduplication: true, copyTo: kept.fifo}
                - {name: kept.fifo, FifoQueue: true}
                - {name: led.fifo, FifoQueue: true, moveTo: end.fifo}
                - {name: end.fifo, FifoQueue: true}
                - {name: slow, DelaySeconds: 900, copyTo: slow-copy, moveTo: fast}
                - {name: slow-copy, DelaySeconds: 900}
                - {name: fast}
                - {name: round, copyTo: about, moveTo: about}
                - {name: about}
            """;

    private static TestServer server;
    private static CreatedAccount account;
    private static SqsClient sqs;

    @BeforeAll
    static void start() {
        server = TestServer.shared();
        account = CreatedAccount.with(FILE);
        sqs = SdkClients.sqs(server.url(), account.tools.number, "us-east-1");
    }

    @AfterAll
    static void stop() {
        sqs.close();
        account.close();
    }

    private static String url(String queue) {
        return server.url() + "/" + account.tools.number + "/" + queue;
    }

    private static SendMessageResponse send(String queue, String body) {
        return sqs.sendMessage(message -> message.queueUrl(url(queue)).messageBody(body));
    }

    private static SendMessageResponse sendFifo(String queue, String body, String deduplication) {
        return sqs.sendMessage(message -> message.queueUrl(url(queue))
                .messageBody(body)
                .messageGroupId("group")
                .messageDeduplicationId(deduplication));
    }

    private static List<Message> receive(String queue) {
        return sqs.receiveMessage(wanted -> wanted.queueUrl(url(queue))
                        .maxNumberOfMessages(10)
                        .messageAttributeNames("All")
                        .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                .messages();
    }

    private static List<String> bodies(String queue) {
        return receive(queue).stream().map(Message::body).toList();
    }

    @Test
    void aCopyHasTheBodyAndAttributesOfTheMessage() {
        MessageAttributeValue red = MessageAttributeValue.builder()
                .dataType("String")
                .stringValue("red")
                .build();
        SendMessageResponse sent = sqs.sendMessage(message ->
                message.queueUrl(url("copied")).messageBody("hello").messageAttributes(Map.of("colour", red)));

        Message original = receive("copied").get(0);
        assertThat(original.messageId()).isEqualTo(sent.messageId());
        Message copy = receive("copy").get(0);
        assertThat(copy.body()).isEqualTo("hello");
        assertThat(copy.messageAttributes()).isEqualTo(Map.of("colour", red));
        assertThat(copy.md5OfBody()).isEqualTo(sent.md5OfMessageBody());
        assertThat(copy.md5OfMessageAttributes()).isEqualTo(sent.md5OfMessageAttributes());
        assertThat(copy.attributes().get(MessageSystemAttributeName.SENDER_ID))
                .isEqualTo(original.attributes().get(MessageSystemAttributeName.SENDER_ID));
    }

    @Test
    void aMovedMessageKeepsItsIdAndIsOnlyInTheTargetQueue() {
        SendMessageResponse sent = send("moved", "hello");

        assertThat(receive("there")).extracting(Message::messageId).containsExactly(sent.messageId());
        assertThat(receive("moved")).isEmpty();
    }

    @Test
    void onlyAcceptedBatchEntriesAreCopiedAndMoved() {
        SendMessageBatchResponse sent = sqs.sendMessageBatch(batch -> batch.queueUrl(url("batched"))
                .entries(IntStream.range(0, 5)
                        .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                                .id("e" + i)
                                .messageBody("m" + i)
                                .delaySeconds(i == 3 ? 901 : 0)
                                .build())
                        .toList()));

        assertThat(sent.failed()).extracting(entry -> entry.id()).containsExactly("e3");
        assertThat(sent.successful()).extracting(entry -> entry.id()).containsExactly("e0", "e1", "e2", "e4");
        assertThat(bodies("batch-copy")).containsExactlyInAnyOrder("m0", "m1", "m2", "m4");
        List<Message> moved = receive("batch-end");
        assertThat(moved).hasSize(4);
        sent.successful()
                .forEach(entry -> assertThat(moved)
                        .filteredOn(message -> message.messageId().equals(entry.messageId()))
                        .extracting(Message::body)
                        .containsExactly(entry.id().replace('e', 'm')));
        assertThat(receive("batched")).isEmpty();
    }

    @Test
    void chainsOfCopyToAndMoveToDeliverAMessageOncePerQueue() {
        SendMessageResponse sent = send("first", "hello");

        assertThat(receive("third")).extracting(Message::messageId).containsExactly(sent.messageId());
        assertThat(bodies("fourth")).containsExactly("hello");
        assertThat(bodies("fifth")).containsExactly("hello");
        assertThat(receive("first")).isEmpty();
        assertThat(receive("second")).isEmpty();
    }

    @Test
    void copiesOfFifoQueuesKeepTheOrderAndHaveNoDuplicates() {
        List<String> bodies = IntStream.range(0, 8).mapToObj(i -> "m" + i).toList();
        for (String body : bodies) {
            sqs.sendMessage(message ->
                    message.queueUrl(url("ordered.fifo")).messageBody(body).messageGroupId("group"));
            sqs.sendMessage(message ->
                    message.queueUrl(url("ordered.fifo")).messageBody(body).messageGroupId("group"));
        }

        assertThat(bodies("ordered.fifo")).isEqualTo(bodies);
        assertThat(bodies("kept.fifo")).isEqualTo(bodies);
    }

    @Test
    void aSendReturnsTheSequenceNumberOfTheMovedMessage() {
        SendMessageResponse sent = sendFifo("led.fifo", "hello", "1");
        SendMessageResponse again = sendFifo("led.fifo", "hello", "1");

        assertThat(again.messageId()).isEqualTo(sent.messageId());
        assertThat(again.sequenceNumber()).isEqualTo(sent.sequenceNumber());
        assertThat(receive("end.fifo"))
                .singleElement()
                .satisfies(message -> assertThat(message.attributes())
                        .containsEntry(MessageSystemAttributeName.SEQUENCE_NUMBER, sent.sequenceNumber())
                        .containsEntry(MessageSystemAttributeName.MESSAGE_DEDUPLICATION_ID, "1")
                        .containsEntry(MessageSystemAttributeName.MESSAGE_GROUP_ID, "group"));
    }

    /** A file with such a cycle is refused, but two files that are applied at the same time can cause it. */
    @Test
    void noMessageIsLostInACycleOfCopyToAndMoveTo() {
        QueueKey about = new QueueKey(Provider.AWS, account.tools.number, "us-east-1", "about");
        server.bean(QueueService.class)
                .change(about, definition -> definition.withAttributes(Map.of("copyTo", "round", "moveTo", "round")));

        SendMessageResponse sent = send("round", "hello");

        assertThat(Stream.of("round", "about").flatMap(queue -> receive(queue).stream()))
                .extracting(Message::messageId)
                .contains(sent.messageId());
    }

    @Test
    void aForwardedMessageHasTheDelayOfItsTargetQueue() {
        send("slow", "hello");

        assertThat(bodies("fast")).containsExactly("hello");
        assertThat(SdkClients.attributes(sqs, url("slow-copy")))
                .containsEntry(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED, "1");
    }
}
