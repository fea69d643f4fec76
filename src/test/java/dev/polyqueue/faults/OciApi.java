package dev.polyqueue.faults;

import dev.polyqueue.faults.NoRetryHttp.Response;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.hc.core5.http.ContentType;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An OCI FIFO queue, its dead letters, or one of a standard queue's two consumer groups. The primary group gets all
 * messages, and the other gets those with even numbers.
 *
 * @param consumerGroupId null on a FIFO queue
 */
record OciApi(Queue queue, String queueId, @Nullable String consumerGroupId) implements QueueApi {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Queue PRIMARY = new Queue("oci-primary", QueueType.OCI);
    private static final Queue FILTERED = new Queue("oci-filtered", QueueType.OCI);
    private static final int CHANNELS = 3;

    /** Creates the queue, and returns its consumer groups, the primary one first. */
    static List<OciApi> create(NoRetryHttp http) throws IOException {
        String queueId = create(
                http,
                "/queues",
                Map.of(
                        "displayName", "faults",
                        "compartmentId", "faults",
                        "capabilities", List.of(Map.of("type", "CONSUMER_GROUPS"))));
        String filteredId = create(
                http, "/consumerGroups", Map.of("displayName", "even", "queueId", queueId, "filter", ":parity = 0"));
        return List.of(new OciApi(PRIMARY, queueId, queueId), new OciApi(FILTERED, queueId, filteredId));
    }

    /** @param deliveries after which a message becomes a dead letter; 0 for never */
    static OciApi createFifo(NoRetryHttp http, Queue queue, int deliveries) throws IOException {
        Map<String, ?> details = Map.of(
                "displayName",
                queue.name(),
                "compartmentId",
                "faults",
                "queueType",
                "FIFO",
                "deadLetterQueueDeliveryCount",
                deliveries);
        return new OciApi(queue, create(http, "/queues", details), null);
    }

    OciApi deadLetters() {
        return new OciApi(queue, queueId + "-dlq", consumerGroupId);
    }

    private static String create(NoRetryHttp http, String path, Map<String, ?> details) throws IOException {
        Response accepted = call(http, "POST", path, details);
        accepted.success();
        return read(call(http, "GET", "/workRequests/" + accepted.header("opc-work-request-id")))
                .at("/resources/0/identifier")
                .asString();
    }

    @Override
    public List<Queue> recipients(Message message) {
        if (queue.type().isFifo()) {
            return List.of(queue);
        }
        return message.number() % 2 == 0 ? List.of(PRIMARY, FILTERED) : List.of(PRIMARY);
    }

    @Override
    public List<Sent> send(NoRetryHttp http, List<Message> messages) throws IOException {
        List<?> entries = messages.stream()
                .map(message -> Map.of(
                        "content",
                        message.body(),
                        "messageDeduplicationId",
                        message.name(),
                        "metadata",
                        metadata(message)))
                .toList();
        return read(call(http, "POST", "/queues/" + queueId + "/messages", Map.of("messages", entries)))
                .get("messages")
                .valueStream()
                .map(result -> new Sent(Outcome.ACKNOWLEDGED, sequenceNumber(result)))
                .toList();
    }

    private @Nullable BigInteger sequenceNumber(JsonNode message) {
        return queue.type().isFifo() ? message.get("sequenceNumber").bigIntegerValue() : null;
    }

    private static Map<String, ?> metadata(Message message) {
        return Map.of(
                "channelId",
                Objects.requireNonNullElse(message.messageGroup(), "channel-" + message.number() % CHANNELS),
                "customProperties",
                Map.of("parity", Long.toString(message.number() % 2)));
    }

    @Override
    public List<Received> receive(NoRetryHttp http, int maxMessages, Duration wait, Duration visibilityTimeout)
            throws IOException {
        String parameters = "&limit=%d&timeoutInSeconds=%d&visibilityInSeconds=%d"
                .formatted(maxMessages, wait.toSeconds(), visibilityTimeout.toSeconds());
        if (queue.type().isFifo() && !wait.isZero() && maxMessages % 2 == 1) { // not while the queues are drained
            int channel = ThreadLocalRandom.current().nextInt(Producer.MESSAGE_GROUPS);
            parameters += "&channelFilter=" + Producer.messageGroup(channel);
        }
        Response response = call(http, "GET", messages("") + parameters);
        if (response.isError(409, "ChannelBusy")) {
            return List.of();
        }
        return read(response)
                .path("messages")
                .valueStream()
                .map(message -> new Received(
                        message.get("content").asString(),
                        message.get("receipt").asString(),
                        message.get("deliveryCount").asInt(),
                        sequenceNumber(message)))
                .toList();
    }

    @Override
    public List<Outcome> delete(NoRetryHttp http, List<String> handles) throws IOException {
        if (handles.size() == 1) {
            return List.of(outcome(call(http, "DELETE", messages("/" + handles.get(0)))));
        }
        List<?> entries =
                handles.stream().map(handle -> Map.of("receipt", handle)).toList();
        return read(call(http, "POST", messages("/actions/deleteMessages"), Map.of("entries", entries)))
                .get("entries")
                .valueStream()
                .map(entry -> switch (entry.path("errorCode").asInt(0)) {
                    case 0 -> Outcome.ACKNOWLEDGED;
                    case 404 -> Outcome.REFUSED;
                    default -> Outcome.UNKNOWN;
                })
                .toList();
    }

    @Override
    public Changed changeVisibility(NoRetryHttp http, String handle, Duration visibilityTimeout) throws IOException {
        Map<String, Long> details = Map.of("visibilityInSeconds", visibilityTimeout.toSeconds());
        return new Changed(outcome(call(http, "PUT", messages("/" + handle), details)), handle);
    }

    private String messages(String subpath) {
        return "/queues/" + queueId + "/messages" + subpath + "?"
                + (consumerGroupId == null ? "" : "consumerGroupId=" + consumerGroupId);
    }

    private static Outcome outcome(Response response) throws IOException {
        if (response.isError(404, "NotAuthorizedOrNotFound")) {
            return Outcome.REFUSED;
        }
        response.success();
        return Outcome.ACKNOWLEDGED;
    }

    private static JsonNode read(Response response) throws IOException {
        return JSON.readTree(response.success());
    }

    private static Response call(NoRetryHttp http, String method, String path) throws IOException {
        return http.send(http.request(method, "/20210201" + path));
    }

    private static Response call(NoRetryHttp http, String method, String path, Map<String, ?> body) throws IOException {
        return http.send(http.request(method, "/20210201" + path)
                .setEntity(JSON.writeValueAsString(body), ContentType.APPLICATION_JSON));
    }
}
