package dev.polyqueue.bench;

import static java.util.stream.Collectors.joining;

import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.RandomStringUtils;
import tools.jackson.databind.JsonNode;

/**
 * The JSON protocol of SQS, with the headers of an SDK. No contender checks the signature by default.
 *
 * @param padding is appended to each message
 */
record SqsApi(boolean fifo, String padding) implements Api {

    private static final String HEADERS = headers("sqs", "application/x-amz-json-1.0");

    SqsApi(boolean fifo) {
        this(fifo, "");
    }

    /** Pads messages to that many bytes with random letters, so that compression does not flatter a contender. */
    static SqsApi sized(int bytes) {
        return new SqsApi(false, RandomStringUtils.insecure().nextAlphanumeric(bytes - Message.BYTES));
    }

    /** What an SDK sends to a service of AWS. */
    static String headers(String service, String contentType) {
        String now = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").format(ZonedDateTime.now(ZoneOffset.UTC));
        return """
                amz-sdk-invocation-id: 6f0c2f57-6a5e-4f0a-9b1f-52f0d3a9c001\r
                amz-sdk-request: attempt=1; max=3\r
                User-Agent: polyqueue-bench/1.0 ua/2.1 os/Linux lang/java#17 md/OpenJDK_64-Bit_Server_VM m/D,N\r
                Content-Type: %4$s\r
                X-Amz-Date: %1$s\r
                Authorization: AWS4-HMAC-SHA256 Credential=test/%1$.8s/us-east-1/%3$s/aws4_request, \
                SignedHeaders=content-type;host;x-amz-date;x-amz-target, Signature=%2$s\r
                """.formatted(now, "0".repeat(64), service, contentType);
    }

    @Override
    public Queue createQueue(Client client, String name) {
        String body =
                """
                {"QueueName":"%s","Attributes":{"VisibilityTimeout":"%d"%s}}""".formatted(fifo ? name + ".fifo" : name, VISIBILITY_SECONDS, fifo ? ",\"FifoQueue\":\"true\"" : "");
        return new Queue(client.call(request("CreateQueue", body))
                .json()
                .required("QueueUrl")
                .asString());
    }

    @Override
    public Request deleteQueue(Queue queue) {
        return request("DeleteQueue", "{\"QueueUrl\":\"" + queue.address() + "\"}");
    }

    @Override
    public Request send(Queue queue, List<Message> messages) {
        return singleOrBatch("SendMessage", queue, messages, this::fields);
    }

    @Override
    public Request receive(Queue queue, String consumerGroup, int maxMessages, int waitSeconds) {
        return request(
                "ReceiveMessage",
                queue,
                "\"MaxNumberOfMessages\":" + maxMessages + ",\"WaitTimeSeconds\":" + waitSeconds);
    }

    /** A receive that asks for all that belongs into an event of Lambda. */
    Request receiveWithAttributes(Queue queue, int maxMessages, int waitSeconds) {
        return request("ReceiveMessage", queue, """
                "MaxNumberOfMessages":%d,"WaitTimeSeconds":%d,\
                "MessageSystemAttributeNames":["All"],"MessageAttributeNames":["All"]""".formatted(maxMessages, waitSeconds));
    }

    @Override
    public List<Received> received(Response response) {
        return response.json()
                .path("Messages")
                .valueStream()
                .map(message -> new Received(
                        Message.parse(message.required("Body").asString()),
                        message.required("ReceiptHandle").asString()))
                .toList();
    }

    @Override
    public Request delete(Queue queue, String consumerGroup, List<Received> messages) {
        return singleOrBatch(
                "DeleteMessage", queue, messages, message -> "\"ReceiptHandle\":\"" + message.receiptHandle() + "\"");
    }

    @Override
    public long count(Client client, Queue queue) {
        JsonNode attributes = attributes(client, queue);
        return Stream.of("", "NotVisible", "Delayed")
                .map(state -> attributes.required("ApproximateNumberOfMessages" + state))
                .mapToLong(JsonNode::asLong)
                .sum();
    }

    String arn(Client client, Queue queue) {
        return attributes(client, queue).required("QueueArn").asString();
    }

    private static JsonNode attributes(Client client, Queue queue) {
        return client.call(request("GetQueueAttributes", queue, "\"AttributeNames\":[\"All\"]"))
                .json()
                .required("Attributes");
    }

    private String fields(Message message) {
        String body = "\"MessageBody\":\"" + message.body() + padding + "\"";
        return fifo
                ? body + ",\"MessageGroupId\":\"" + message.group() + "\",\"MessageDeduplicationId\":\""
                        + message.number() + "\""
                : body;
    }

    private static <T> Request singleOrBatch(String action, Queue queue, List<T> entries, Function<T, String> fields) {
        if (entries.size() == 1) {
            return request(action, queue, fields.apply(entries.get(0)));
        }
        return request(
                action + "Batch",
                queue,
                IntStream.range(0, entries.size())
                        .mapToObj(i -> "{\"Id\":\"" + i + "\"," + fields.apply(entries.get(i)) + "}")
                        .collect(joining(",", "\"Entries\":[", "]")));
    }

    private static Request request(String action, Queue queue, String fields) {
        return request(action, "{\"QueueUrl\":\"" + queue.address() + "\"," + fields + "}");
    }

    static Request request(String action, String body) {
        return new Request("POST", "/", HEADERS + "X-Amz-Target: AmazonSQS." + action + "\r\n", body);
    }
}
