package dev.polyqueue.faults;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A queue of SQS that is subscribed to a topic of SNS. To send is to publish to the topic. Sequence numbers are those
 * of the topic, so the order of every queue is checked against them.
 *
 * @param recipients the queues of the topic
 */
record SnsApi(SqsApi subscribed, String topicArn, List<Queue> recipients, boolean raw) implements QueueApi {

    private static final int FAN_OUT = 10;
    private static final String RAW = "RawMessageDelivery";
    private static final String RETRIES =
            "{\"healthyRetryPolicy\":{\"minDelayTarget\":1,\"maxDelayTarget\":1,\"numRetries\":%d}}";
    private static final Pattern TOPIC_ARN = Pattern.compile("<TopicArn>([^<]+)");
    private static final Pattern RESULT = Pattern.compile("<MessageId>[^<]+</MessageId>(?:<SequenceNumber>(\\d+))?");

    /**
     * Creates a topic with two queues of a type. Only the first queue of a FIFO topic gets envelopes: those of a
     * standard topic are signed, which would take the processor from the rest of the test.
     */
    static List<SnsApi> create(NoRetryHttp http, QueueType type) throws IOException {
        String suffix = type == QueueType.SQS_FIFO ? ".fifo" : "";
        String topicArn =
                createTopic(http, "topic" + suffix, "FifoTopic", Boolean.toString(type == QueueType.SQS_FIFO));
        List<Queue> queues = List.of(new Queue("sns-a" + suffix, type), new Queue("sns-b" + suffix, type));
        return List.of(
                subscribeQueue(http, topicArn, queues.get(0), queues, type != QueueType.SQS_FIFO),
                subscribeQueue(http, topicArn, queues.get(1), queues, true));
    }

    /** Creates a topic with so many queues that the envelopes of a large publish exceed a server's memory budget. */
    static List<SnsApi> createFanOut(NoRetryHttp http) throws IOException {
        String topicArn = createTopic(http, "fan-out", "MaximumMessageSize", Integer.toString(1 << 20));
        List<Queue> queues = IntStream.range(0, FAN_OUT)
                .mapToObj(i -> new Queue("fan-out-" + i, QueueType.SQS_STANDARD, Queue.LARGEST_SEND))
                .toList();
        List<SnsApi> apis = new ArrayList<>();
        for (Queue queue : queues) {
            apis.add(subscribeQueue(http, topicArn, queue, queues, false));
        }
        return apis;
    }

    /**
     * Creates a topic with both endpoints of {@link PushEndpoints}. The queue is the dead-letter queue of the one that
     * always fails, so it must get every message, after two retries.
     */
    static SnsApi createRetried(NoRetryHttp http, PushEndpoints endpoints) throws IOException {
        String topicArn = createTopic(http, "retried", "FifoTopic", "false");
        SqsApi deadLetters = SqsApi.create(http, PushEndpoints.DEAD_LETTERS);
        String redrive = "{\"deadLetterTargetArn\":\"%s\"}".formatted(deadLetters.arn(http));
        subscribe(
                http,
                topicArn,
                "http",
                endpoints.failingUrl(),
                Map.of(RAW, "true", "DeliveryPolicy", RETRIES.formatted(2), "RedrivePolicy", redrive));
        subscribe(
                http,
                topicArn,
                "http",
                endpoints.flakyUrl(),
                Map.of(RAW, "true", "DeliveryPolicy", RETRIES.formatted(100)));
        for (String token : endpoints.awaitTokens()) {
            call(http, "ConfirmSubscription", Map.of("TopicArn", topicArn, "Token", token));
        }
        return new SnsApi(deadLetters, topicArn, List.of(deadLetters.queue()), true);
    }

    private static String createTopic(NoRetryHttp http, String name, String attribute, String value)
            throws IOException {
        String response = call(http, "CreateTopic", withAttributes(Map.of("Name", name), Map.of(attribute, value)));
        return TOPIC_ARN.matcher(response).results().findFirst().orElseThrow().group(1);
    }

    private static SnsApi subscribeQueue(NoRetryHttp http, String topicArn, Queue queue, List<Queue> all, boolean raw)
            throws IOException {
        SqsApi subscribed = SqsApi.create(http, queue);
        subscribe(http, topicArn, "sqs", subscribed.arn(http), Map.of(RAW, Boolean.toString(raw)));
        return new SnsApi(subscribed, topicArn, all, raw);
    }

    private static void subscribe(
            NoRetryHttp http, String topicArn, String protocol, String endpoint, Map<String, String> attributes)
            throws IOException {
        call(
                http,
                "Subscribe",
                withAttributes(Map.of("TopicArn", topicArn, "Protocol", protocol, "Endpoint", endpoint), attributes));
    }

    private static Map<String, String> withAttributes(Map<String, String> parameters, Map<String, String> attributes) {
        Map<String, String> form = new HashMap<>(parameters);
        int number = 1;
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            String entry = "Attributes.entry." + number++;
            form.put(entry + ".key", attribute.getKey());
            form.put(entry + ".value", attribute.getValue());
        }
        return form;
    }

    @Override
    public Queue queue() {
        return subscribed.queue();
    }

    @Override
    public List<Queue> recipients(Message message) {
        return recipients;
    }

    @Override
    public List<Sent> send(NoRetryHttp http, List<Message> messages) throws IOException {
        boolean batch = messages.size() > 1;
        Map<String, String> form = new HashMap<>(Map.of("TopicArn", topicArn));
        for (int i = 0; i < messages.size(); i++) {
            Message message = messages.get(i);
            String prefix = batch ? "PublishBatchRequestEntries.member." + (i + 1) + "." : "";
            if (batch) {
                form.put(prefix + "Id", Integer.toString(i));
            }
            form.put(prefix + "Message", message.body());
            if (message.messageGroup() != null) {
                form.put(prefix + "MessageGroupId", message.messageGroup());
                form.put(prefix + "MessageDeduplicationId", message.name());
            }
        }
        return RESULT.matcher(call(http, batch ? "PublishBatch" : "Publish", form))
                .results()
                .map(result -> new Sent(Outcome.ACKNOWLEDGED, number(result.group(1))))
                .toList();
    }

    @Override
    public List<Received> receive(NoRetryHttp http, int maxMessages, Duration wait, Duration visibilityTimeout)
            throws IOException {
        return subscribed.receive(http, maxMessages, wait, visibilityTimeout).stream()
                .map(this::unwrap)
                .toList();
    }

    private Received unwrap(Received message) {
        if (raw) {
            return new Received(message.body(), message.handle(), message.receiveCount(), null, message.id());
        }
        JsonNode envelope = JsonMapper.shared().readTree(message.body());
        return new Received(
                envelope.get("Message").stringValue(),
                message.handle(),
                message.receiveCount(),
                number(envelope.path("SequenceNumber").stringValue(null)),
                message.id());
    }

    @Override
    public List<Outcome> delete(NoRetryHttp http, List<String> handles) throws IOException {
        return subscribed.delete(http, handles);
    }

    @Override
    public Changed changeVisibility(NoRetryHttp http, String handle, Duration visibilityTimeout) throws IOException {
        return subscribed.changeVisibility(http, handle, visibilityTimeout);
    }

    private static @Nullable BigInteger number(@Nullable String digits) {
        return digits == null ? null : new BigInteger(digits);
    }

    private static String call(NoRetryHttp http, String action, Map<String, String> parameters) throws IOException {
        ClassicRequestBuilder request = http.request("POST", "/").addParameter("Action", action);
        parameters.forEach(request::addParameter);
        return http.send(request).success();
    }
}
