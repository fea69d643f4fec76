package dev.polyqueue.bench;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A topic of SNS with subscribed queues, and the workloads that publish to it. */
record SnsTopic(String arn, Queues queues) {

    private static final String HEADERS = SqsApi.headers("sns", "application/x-www-form-urlencoded");
    private static final Pattern TOPIC_ARN = Pattern.compile("<TopicArn>([^<]+)");

    /** Each message goes to all queues. */
    static Workload fanOut(Deployment deployment, int queues, boolean raw) throws IOException {
        SnsTopic topic = create(deployment, queues, queue -> attribute(1, "RawMessageDelivery", String.valueOf(raw)));
        return new Fill(topic.queues, queues, number -> topic.publish(number, Map.of()));
    }

    /** Each message passes the filter policy of one queue, and arrives there raw. */
    static Workload filtered(Deployment deployment, int queues) throws IOException {
        SnsTopic topic = create(deployment, queues, queue -> {
            Map<String, String> attributes = new HashMap<>(attribute(1, "RawMessageDelivery", "true"));
            attributes.putAll(attribute(2, "FilterPolicy", "{\"customer\":[\"c" + queue + "\"]}"));
            return attributes;
        });
        return new Fill(
                topic.queues,
                1,
                number -> topic.publish(
                        number,
                        Map.of(
                                "MessageAttributes.entry.1.Name", "customer",
                                "MessageAttributes.entry.1.Value.DataType", "String",
                                "MessageAttributes.entry.1.Value.StringValue", "c" + number % queues)));
    }

    /** @param attributes the parameters of Subscribe, by the number of the queue */
    private static SnsTopic create(Deployment deployment, int count, IntFunction<Map<String, String>> attributes)
            throws IOException {
        SqsApi sqs = new SqsApi(false);
        Queues queues = Queues.create(deployment, sqs, count);
        try (Client client = deployment.connect()) {
            Response created = client.call(request("CreateTopic", Map.of("Name", "bench-" + UUID.randomUUID())));
            Matcher arn = TOPIC_ARN.matcher(created.body());
            if (!arn.find()) {
                throw new IllegalStateException("No ARN in " + created.body());
            }
            SnsTopic topic = new SnsTopic(arn.group(1), queues);
            for (int i = 0; i < count; i++) {
                Map<String, String> parameters = new HashMap<>(attributes.apply(i));
                parameters.putAll(Map.of(
                        "TopicArn",
                        topic.arn,
                        "Protocol",
                        "sqs",
                        "Endpoint",
                        sqs.arn(client, queues.list().get(i))));
                client.call(request("Subscribe", parameters));
            }
            return topic;
        }
    }

    private Request publish(int number, Map<String, String> attributes) {
        Map<String, String> parameters = new HashMap<>(attributes);
        parameters.putAll(Map.of("TopicArn", arn, "Message", new Message(number, 0).body()));
        return request("Publish", parameters);
    }

    private static Map<String, String> attribute(int position, String name, String value) {
        String entry = "Attributes.entry." + position;
        return Map.of(entry + ".key", name, entry + ".value", value);
    }

    static Request request(String action, Map<String, String> parameters) {
        return new Request(
                "POST",
                "/",
                HEADERS,
                parameters.entrySet().stream()
                        .map(pair -> pair.getKey() + "=" + URLEncoder.encode(pair.getValue(), StandardCharsets.UTF_8))
                        .collect(joining("&", "Action=" + action + "&Version=2010-03-31&", "")));
    }
}
