package dev.polyqueue.faults;

import dev.polyqueue.faults.NoRetryHttp.Response;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.hc.core5.http.ContentType;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A queue of SQS, in the JSON protocol.
 *
 * @param path of the queue's URL
 */
record SqsApi(Queue queue, String path) implements QueueApi {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final ContentType CONTENT_TYPE = ContentType.create("application/x-amz-json-1.0");

    /** The error for a handle that has expired, or whose message is gone, outside a batch. */
    private static final String REFUSAL = "InvalidParameterValueException";

    static SqsApi create(NoRetryHttp http, Queue queue) throws IOException {
        return create(http, queue, JSON.createObjectNode());
    }

    /** Creates a queue whose messages move to this one after their first receive. */
    SqsApi createSource(NoRetryHttp http) throws IOException {
        String policy = JSON.createObjectNode()
                .put("deadLetterTargetArn", arn(http))
                .put("maxReceiveCount", 1)
                .toString();
        return create(
                http,
                new Queue("to-" + queue.name(), queue.type()),
                JSON.createObjectNode().put("RedrivePolicy", policy));
    }

    /** Creates a queue with an event source mapping to the function at the servers' default endpoint. */
    static SqsApi createMapped(NoRetryHttp http, Queue queue) throws IOException {
        String timeout = Long.toString(RecordingFunction.VISIBILITY_TIMEOUT.toSeconds());
        SqsApi api = create(http, queue, JSON.createObjectNode().put("VisibilityTimeout", timeout));
        ObjectNode mapping =
                JSON.createObjectNode().put("FunctionName", "recorder").put("EventSourceArn", api.arn(http));
        mapping.putArray("FunctionResponseTypes").add("ReportBatchItemFailures");
        http.send(http.request("POST", "/2015-03-31/event-source-mappings")
                        .setEntity(mapping.toString(), ContentType.APPLICATION_JSON))
                .success();
        return api;
    }

    String arn(NoRetryHttp http) throws IOException {
        ObjectNode request = request(http);
        request.putArray("AttributeNames").add("QueueArn");
        return read(call(http, "GetQueueAttributes", request))
                .at("/Attributes/QueueArn")
                .asString();
    }

    private static SqsApi create(NoRetryHttp http, Queue queue, ObjectNode attributes) throws IOException {
        if (queue.type() == QueueType.SQS_FIFO) {
            attributes.put("FifoQueue", "true");
        }
        ObjectNode request = JSON.createObjectNode().put("QueueName", queue.name());
        request.set("Attributes", attributes);
        String url = read(call(http, "CreateQueue", request)).get("QueueUrl").asString();
        return new SqsApi(queue, URI.create(url).getPath());
    }

    @Override
    public List<Sent> send(NoRetryHttp http, List<Message> messages) throws IOException {
        ObjectNode request = request(http);
        if (messages.size() == 1) {
            return List.of(sent(read(call(http, "SendMessage", write(messages.get(0), request)))));
        }
        ArrayNode entries = request.putArray("Entries");
        messages.forEach(message -> write(message, addEntry(entries)));
        List<Sent> results = new ArrayList<>(Collections.nCopies(messages.size(), new Sent(Outcome.UNKNOWN, null)));
        read(call(http, "SendMessageBatch", request))
                .path("Successful")
                .forEach(entry -> results.set(index(entry), sent(entry)));
        return results;
    }

    @Override
    public List<Received> receive(NoRetryHttp http, int maxMessages, Duration wait, Duration visibilityTimeout)
            throws IOException {
        ObjectNode request = request(http)
                .put("MaxNumberOfMessages", maxMessages)
                .put("WaitTimeSeconds", wait.toSeconds())
                .put("VisibilityTimeout", visibilityTimeout.toSeconds());
        request.putArray("MessageSystemAttributeNames").add("All");
        return read(call(http, "ReceiveMessage", request))
                .path("Messages")
                .valueStream()
                .map(message -> new Received(
                        message.get("Body").asString(),
                        message.get("ReceiptHandle").asString(),
                        Integer.parseInt(message.at("/Attributes/ApproximateReceiveCount")
                                .asString()),
                        sequenceNumber(message.get("Attributes")),
                        message.get("MessageId").asString()))
                .toList();
    }

    @Override
    public List<Outcome> delete(NoRetryHttp http, List<String> handles) throws IOException {
        ObjectNode request = request(http);
        if (handles.size() == 1) {
            return List.of(outcome(call(http, "DeleteMessage", request.put("ReceiptHandle", handles.get(0)))));
        }
        ArrayNode entries = request.putArray("Entries");
        handles.forEach(handle -> addEntry(entries).put("ReceiptHandle", handle));
        JsonNode response = read(call(http, "DeleteMessageBatch", request));
        List<Outcome> outcomes = new ArrayList<>(Collections.nCopies(handles.size(), Outcome.UNKNOWN));
        response.path("Successful").forEach(entry -> outcomes.set(index(entry), Outcome.ACKNOWLEDGED));
        response.path("Failed")
                .valueStream()
                .filter(entry -> entry.get("Code").asString().equals("ReceiptHandleIsInvalid"))
                .forEach(entry -> outcomes.set(index(entry), Outcome.REFUSED));
        return outcomes;
    }

    @Override
    public Changed changeVisibility(NoRetryHttp http, String handle, Duration visibilityTimeout) throws IOException {
        ObjectNode request =
                request(http).put("ReceiptHandle", handle).put("VisibilityTimeout", visibilityTimeout.toSeconds());
        return new Changed(outcome(call(http, "ChangeMessageVisibility", request)), handle);
    }

    private ObjectNode request(NoRetryHttp http) {
        return JSON.createObjectNode().put("QueueUrl", http.serverUrl() + path);
    }

    private static ObjectNode write(Message message, ObjectNode target) {
        if (message.messageGroup() != null) {
            target.put("MessageGroupId", message.messageGroup()).put("MessageDeduplicationId", message.name());
        } else if (message.number() % 2 == 0) { // a fair queue, with messages of two groups and without any
            target.put("MessageGroupId", message.number() % 8 == 0 ? "small" : "large");
        }
        return target.put("MessageBody", message.body());
    }

    private static ObjectNode addEntry(ArrayNode entries) {
        String id = Integer.toString(entries.size());
        return entries.addObject().put("Id", id);
    }

    private static int index(JsonNode entry) {
        return Integer.parseInt(entry.get("Id").asString());
    }

    private static Sent sent(JsonNode result) {
        return new Sent(Outcome.ACKNOWLEDGED, sequenceNumber(result));
    }

    static @Nullable BigInteger sequenceNumber(JsonNode fields) {
        return fields.has("SequenceNumber")
                ? new BigInteger(fields.get("SequenceNumber").asString())
                : null;
    }

    private static Outcome outcome(Response response) throws IOException {
        if (response.isError(400, REFUSAL)) {
            return Outcome.REFUSED;
        }
        response.success();
        return Outcome.ACKNOWLEDGED;
    }

    private static JsonNode read(Response response) throws IOException {
        return JSON.readTree(response.success());
    }

    private static Response call(NoRetryHttp http, String action, JsonNode request) throws IOException {
        return http.send(http.request("POST", "/")
                .setHeader("X-Amz-Target", "AmazonSQS." + action)
                .setEntity(request.toString(), CONTENT_TYPE));
    }
}
