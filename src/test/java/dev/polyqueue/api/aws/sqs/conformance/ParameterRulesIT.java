package dev.polyqueue.api.aws.sqs.conformance;

import static dev.polyqueue.api.aws.sqs.conformance.Sqs.assertError;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/** Repeated keys, the limits of message attributes, and unusual ways to write a value. */
@Contract(value = "4.2", evidence = Evidence.DOCUMENTED)
class ParameterRulesIT {

    private final Sqs sqs = Sqs.shared();
    private final RawSqs.Caller caller = new RawSqs(sqs.server).as(Sqs.ACCOUNT, Sqs.REGION);
    private final String queue = sqs.create(Map.of("MaximumMessageSize", "1024"));

    @ParameterizedTest
    @CsvSource({"MessageAttribute, a, user", "MessageSystemAttribute, AWSTraceHeader, system"})
    void twoMessageAttributesWithTheSameNameAreRefused(String list, String name, String kind) {
        RawSqs.Answer answer =
                form("SendMessage&MessageBody=x" + attribute(list + ".1", name) + attribute(list + ".2", name));

        assertRefused("Message (" + kind + ") attribute name '" + name + "' already exists.", answer);
        assertThat(sqs.receive(queue)).isEmpty();
    }

    @Test
    @Contract(value = "2.12", evidence = Evidence.ASSUMED)
    void twoMessageAttributesWithTheSameNameFailOnlyTheirBatchEntry() {
        String entries = "&#1.Id=twice&#1.MessageBody=refused"
                + attribute("#1.MessageAttribute.1", "a")
                + attribute("#1.MessageAttribute.2", "a")
                + "&#2.Id=once&#2.MessageBody=sent"
                + attribute("#2.MessageAttribute.1", "a")
                + attribute("#2.MessageAttribute.2", "A");

        RawSqs.Answer answer = form("SendMessageBatch" + entries.replace("#", "SendMessageBatchRequestEntry."));

        assertThat(answer.xmls("Message")).containsExactly("Message (user) attribute name 'a' already exists.");
        assertThat(sqs.bodies(queue)).containsExactly("sent");
    }

    @ParameterizedTest
    @CsvSource({"SetQueueAttributes, Attribute, Name", "TagQueue, Tag, Key"})
    @Contract(value = "1.5", evidence = Evidence.ASSUMED)
    void aFormCanRepeatAQueueAttributeOrATagOnlyWithTheSameValue(String action, String list, String key) {
        String request = action
                + "&%1$s.1.%2$s=DelaySeconds&%1$s.1.Value=1&%1$s.2.%2$s=DelaySeconds&%1$s.2.Value="
                        .formatted(list, key);

        assertRefused("The request has two different values for " + list + " 'DelaySeconds'.", form(request + "2"));
        assertThat(form(request + "1").status()).isEqualTo(200);
    }

    @Test
    void aDataTypeCanHave256Characters() {
        String type = "String." + "x".repeat(249);

        send(value(type, "v"));

        assertThat(sqs.receiveOne(queue).messageAttributes().get("a").dataType())
                .isEqualTo(type);
    }

    @Test
    void aDataTypeLabelCanHaveOnlyCharactersAllowedInABody() {
        assertError(
                400,
                "InvalidParameterValue",
                "Message (user) attribute 'a' contains invalid binary character '#x1B', the set of allowed characters"
                        + " is #x9 | #xA | #xD | [#x20-#xD7FF] | [#xE000-#xFFFD] | [#x10000-#x10FFFF].",
                () -> send(value("String.\u001b", "v")));
    }

    @Test
    void aNumberAttributeIsAtMostTenToThe126th() {
        send(value("Number", "-1E126"));

        assertError(
                400,
                "InvalidParameterValue",
                "Can't cast the value of message (user) attribute 'a' to a number.",
                () -> send(value("Number", "2E126")));
    }

    @Test
    @Contract(
            value = {"4.1", "4.2"},
            evidence = Evidence.ASSUMED)
    void theTextOfAStringAttributeCountsTowardTheSizeEvenIfItAlsoHasABinaryValue() {
        assertError(
                400,
                "InvalidParameterValue",
                "One or more parameters are invalid. Reason: Message must be shorter than 1024 bytes.",
                () -> send(value("String", "x".repeat(1024)).binaryValue(SdkBytes.fromUtf8String("x"))));
    }

    @Test
    @Contract(value = "1.1", evidence = Evidence.ASSUMED)
    void integersCanEndInPointZeroAndBase64CanHaveLineBreaks() {
        RawSqs.Answer answer = caller.json("SendMessage", """
                {"QueueUrl":"%s","MessageBody":"x","DelaySeconds":0.0,
                 "MessageAttributes":{"a":{"DataType":"Binary","BinaryValue":"AQID\\r\\nBA==\\n"}}}""".formatted(queue));

        assertThat(answer.status()).isEqualTo(200);
        assertThat(sqs.receiveOne(queue).messageAttributes().get("a").binaryValue())
                .isEqualTo(SdkBytes.fromByteArray(new byte[] {1, 2, 3, 4}));
    }

    @Test
    @Contract(value = "2.13", evidence = Evidence.ASSUMED)
    void anEmptyReceiveRequestAttemptIdCountsAsAbsent() {
        String fifo = sqs.fifo();
        sqs.sendToGroup(fifo, "g", "x");

        assertThat(sqs.receive(fifo, request -> request.receiveRequestAttemptId("")))
                .hasSize(1);
        assertThat(sqs.receive(fifo, request -> request.receiveRequestAttemptId("")))
                .isEmpty();
    }

    private RawSqs.Answer form(String actionAndPairs) {
        return caller.form("/", "QueueUrl=" + queue + "&Action=" + actionAndPairs);
    }

    private static String attribute(String prefix, String name) {
        return "&%1$s.Name=%2$s&%1$s.Value.DataType=String&%1$s.Value.StringValue=v".formatted(prefix, name);
    }

    private static void assertRefused(String text, RawSqs.Answer answer) {
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.xml("Code")).isEqualTo("InvalidParameterValue");
        assertThat(answer.xml("Message")).isEqualTo(text);
    }

    private static MessageAttributeValue.Builder value(String type, String text) {
        return MessageAttributeValue.builder().dataType(type).stringValue(text);
    }

    private void send(MessageAttributeValue.Builder value) {
        sqs.client.sendMessage(
                request -> request.queueUrl(queue).messageBody("x").messageAttributes(Map.of("a", value.build())));
    }
}
