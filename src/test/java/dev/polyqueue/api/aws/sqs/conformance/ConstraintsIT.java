package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.polyqueue.api.aws.sqs.conformance.RawSqs.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every constraint of every request, violated once at each of its bounds. */
@Contract(value = "2", evidence = Evidence.REPORTED)
class ConstraintsIT {

    private static final RawSqs HTTP = new RawSqs(TestServer.shared());
    private static final String QUEUE = Sqs.newName();
    private static final String SOURCE = "'SourceArn':'arn:aws:sqs:us-east-1:000000000000:" + QUEUE + "'";
    private static final String ID_RULE =
            " can only include alphanumeric and punctuation characters. 1 to 128 in length";
    private static final String LABEL_RULE =
            "Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length.";
    private static final String DELAY_RULE = "DelaySeconds must be >= 0 and <= 900.";
    private static final String TOO_MANY_ATTRIBUTES =
            "Number of message attributes [11] exceeds the allowed maximum [10].";

    @BeforeAll
    static void createQueue() {
        assertThat(call("CreateQueue", "'QueueName':'" + QUEUE + "'").status()).isEqualTo(200);
    }

    static Stream<Arguments> absent() {
        return Stream.of(
                arguments(
                        "CreateQueue",
                        "'tags':{}",
                        "Value for parameter QueueName is invalid. Reason: Must specify a queue name."),
                arguments("CreateQueue", "'QueueName':''", "Queue name cannot be empty"),
                arguments("GetQueueUrl", "'QueueName':''", missing("QueueName")),
                arguments("SetQueueAttributes", "'Attributes':{}", missing("Attributes")),
                arguments("TagQueue", "'Tags':{}", missing("Tags")),
                arguments("UntagQueue", "'TagKeys':[]", "Tag keys must be between 1 and 128 characters in length."),
                arguments("AddPermission", "'Label':''", missing("Label")),
                arguments("AddPermission", "'Label':'a','AWSAccountIds':['111122223333']", missing("Actions")),
                arguments(
                        "AddPermission",
                        "'Label':'a','Actions':['*']",
                        invalid("[]", "PrincipalId", "Unable to verify.")),
                arguments("RemovePermission", "'Label':''", missing("Label")),
                arguments("SendMessage", "'MessageBody':''", missing("MessageBody")),
                arguments("DeleteMessage", "'ReceiptHandle':''", missing("ReceiptHandle")),
                arguments(
                        "ChangeMessageVisibility",
                        "'ReceiptHandle':'','VisibilityTimeout':1",
                        missing("ReceiptHandle")),
                arguments("ChangeMessageVisibility", "'ReceiptHandle':'x'", missing("VisibilityTimeout")),
                arguments("StartMessageMoveTask", "'SourceArn':''", missing("SourceArn")),
                arguments("ListMessageMoveTasks", "'SourceArn':''", missing("SourceArn")),
                arguments("CancelMessageMoveTask", "'TaskHandle':''", missing("TaskHandle")));
    }

    static Stream<Arguments> malformed() {
        return Stream.of(
                arguments("AddPermission", "'Label':'a b'", invalid("a b", "Label", LABEL_RULE)),
                arguments("RemovePermission", "'Label':'a b'", invalid("a b", "Label", "can't find label.")),
                arguments(
                        "AddPermission",
                        "'Label':'a','Actions':[" + repeated(8, "'*'") + "]",
                        "8 Actions were found, maximum allowed is 7."),
                arguments("SendMessage", "'MessageBody':'x'," + attributes(11), TOO_MANY_ATTRIBUTES),
                arguments(
                        "SendMessage",
                        "'MessageBody':'x','MessageGroupId':'a b'",
                        invalid("a b", "MessageGroupId", "MessageGroupId" + ID_RULE + ".")),
                arguments(
                        "SendMessage",
                        "'MessageBody':'x','MessageDeduplicationId':''",
                        invalid("", "MessageDeduplicationId", "MessageDeduplicationId" + ID_RULE + ".")));
    }

    static Stream<Arguments> outOfRange() {
        String maxResults =
                "Value for parameter MaxResults is invalid. Reason: MaxResults must be an integer between 1 and 1000.";
        String between = "Value for parameter %s is invalid. Reason: You must enter a number that's between 1 and %d.";
        return Stream.of(
                        outside("ListQueues", "'MaxResults':%d", 1, 1000, maxResults),
                        outside("ListDeadLetterSourceQueues", "'MaxResults':%d", 1, 1000, maxResults),
                        outside(
                                "SendMessage",
                                "'MessageBody':'x','DelaySeconds':%d",
                                0,
                                900,
                                invalid("%d", "DelaySeconds", DELAY_RULE)),
                        outside(
                                "ReceiveMessage",
                                "'MaxNumberOfMessages':%d",
                                1,
                                10,
                                invalid("%d", "MaxNumberOfMessages", "Must be between 1 and 10, if provided.")),
                        outside(
                                "ReceiveMessage",
                                "'VisibilityTimeout':%d",
                                0,
                                43_200,
                                invalid("%d", "VisibilityTimeout", "Must be >= 0 and <= 43200, if provided.")),
                        outside(
                                "ReceiveMessage",
                                "'WaitTimeSeconds':%d",
                                0,
                                20,
                                invalid("%d", "WaitTimeSeconds", "Must be >= 0 and <= 20, if provided.")),
                        outside(
                                "ChangeMessageVisibility",
                                "'ReceiptHandle':'x','VisibilityTimeout':%d",
                                0,
                                43_200,
                                invalid("%d", "VisibilityTimeout", "Must be between 0 and 43200.")),
                        outside(
                                "StartMessageMoveTask",
                                SOURCE + ",'MaxNumberOfMessagesPerSecond':%d",
                                1,
                                500,
                                between.formatted("MaxNumberOfMessagesPerSecond", 500)),
                        outside(
                                "ListMessageMoveTasks",
                                SOURCE + ",'MaxResults':%d",
                                1,
                                10,
                                between.formatted("MaxResults", 10)))
                .flatMap(cases -> cases);
    }

    static Stream<Arguments> invalidBatches() {
        return Stream.of("SendMessageBatch", "DeleteMessageBatch", "ChangeMessageVisibilityBatch")
                .flatMap(
                        action -> Stream.of(
                                arguments(
                                        action,
                                        "'Entries':[]",
                                        "There should be at least one " + action + "RequestEntry in the request."),
                                arguments(
                                        action,
                                        "'Entries':[" + repeated(11, "{'Id':'e%d'}") + "]",
                                        "Maximum number of entries per request are 10. You have sent 11."),
                                arguments(action, "'Entries':[{'Id':'a'},{}]", missing(action + "RequestEntry.2.Id")),
                                arguments(
                                        action,
                                        "'Entries':[{'Id':'a:b'}]",
                                        "A batch entry id can only contain alphanumeric characters, hyphens and underscores. It can be at most 80 letters long.")));
    }

    @ParameterizedTest
    @MethodSource({"absent", "malformed", "outOfRange", "invalidBatches"})
    void missingAndInvalidParametersFailTheRequest(String action, String parameters, String message) {
        Answer answer = call(action, parameters);

        assertThat(answer.json().get("message")).isEqualTo(message);
        assertThat(answer.status()).isBetween(400, 403);
    }

    static Stream<Arguments> invalidEntries() {
        String send = "SendMessageBatch";
        String change = "ChangeMessageVisibilityBatch";
        return Stream.of(
                        outside(
                                send,
                                "'MessageBody':'x','DelaySeconds':%d",
                                0,
                                900,
                                invalid("%d", "DelaySeconds", DELAY_RULE)),
                        outside(
                                change,
                                "'ReceiptHandle':'x','VisibilityTimeout':%d",
                                0,
                                43_200,
                                invalid(
                                        "%d",
                                        "VisibilityTimeout",
                                        "VisibilityTimeout must be an integer between 0 and 43200.")),
                        Stream.of(
                                arguments(send, "'MessageBody':''", missing(send + "RequestEntry.1.MessageBody")),
                                arguments(send, "'MessageBody':'x','MessageGroupId':'a b'", "MessageGroupId" + ID_RULE),
                                arguments(
                                        send,
                                        "'MessageBody':'x','MessageDeduplicationId':''",
                                        "MessageDeduplicationId" + ID_RULE),
                                arguments(send, "'MessageBody':'x'," + attributes(11), TOO_MANY_ATTRIBUTES),
                                arguments(
                                        "DeleteMessageBatch",
                                        "'ReceiptHandle':''",
                                        missing("DeleteMessageBatchRequestEntry.1.ReceiptHandle")),
                                arguments(
                                        change,
                                        "'ReceiptHandle':'','VisibilityTimeout':1",
                                        missing(change + "RequestEntry.1.ReceiptHandle")),
                                arguments(
                                        change,
                                        "'ReceiptHandle':'x'",
                                        missing(change + "RequestEntry.1.VisibilityTimeout"))))
                .flatMap(cases -> cases);
    }

    @ParameterizedTest
    @MethodSource("invalidEntries")
    void missingAndInvalidParametersOfABatchEntryFailOnlyTheEntry(String action, String parameters, String message) {
        Answer answer = call(action, "'Entries':[{'Id':'a'," + parameters + "}]");

        assertThat(answer.status()).isEqualTo(200);
        assertThat((List<?>) answer.json().get("Failed"))
                .extracting(entry -> (Object) ((Map<?, ?>) entry).get("Message"))
                .containsExactly(message);
    }

    @Test
    @Contract(value = "4.2", evidence = Evidence.REPORTED)
    void aMessageCanHaveTenAttributes() {
        assertThat(call("SendMessage", "'MessageBody':'x'," + attributes(10)).status())
                .isEqualTo(200);
    }

    @Test
    @Contract(value = "2", evidence = Evidence.ASSUMED)
    void anUnknownSourceArnIsReportedBeforeAValueOutOfRange() {
        Answer answer = call("ListMessageMoveTasks", SOURCE.replace(QUEUE, "unknown") + ",'MaxResults':0");

        assertThat(answer.status()).isEqualTo(404);
    }

    /** Actions that take no {@code QueueUrl} ignore it. */
    private static Answer call(String action, String parameters) {
        return HTTP.json(action, ("{'QueueUrl':'" + QUEUE + "'," + parameters + "}").replace('\'', '"'));
    }

    private static Stream<Arguments> outside(String action, String parameters, int min, int max, String message) {
        return Stream.of(min - 1, max + 1)
                .map(value -> arguments(action, parameters.formatted(value), message.formatted(value)));
    }

    private static String attributes(int count) {
        return "'MessageAttributes':{" + repeated(count, "'a%d':{'DataType':'String','StringValue':'x'}") + "}";
    }

    private static String repeated(int count, String item) {
        return IntStream.range(0, count).mapToObj(i -> item.formatted(i)).collect(Collectors.joining(","));
    }

    private static String missing(String parameter) {
        return "The request must contain the parameter " + parameter + ".";
    }

    private static String invalid(String value, String parameter, String reason) {
        return "Value " + value + " for parameter " + parameter + " is invalid. Reason: " + reason;
    }
}
