package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Derives the resources that SAM generates for {@code SQS} and {@code SNS} events, and for connectors.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/sam-specification-generated-resources.html">Generated
 *     resources</a>
 */
final class SamTransform {

    static final String CONNECTOR = "AWS::Serverless::Connector";

    private final Resource parent;
    private final List<Resource> derived = new ArrayList<>();

    private SamTransform(Resource parent) {
        this.parent = parent;
    }

    static List<Resource> expand(Resource resource) {
        SamTransform transform = new SamTransform(resource);
        if (resource.type().equals(Resource.SAM_FUNCTION)) {
            Value.members(resource.at("Properties", "Events")).forEach(transform::event);
        } else if (resource.type().equals(Resource.TOPIC)) {
            Value.members(resource.at("Connectors")).forEach(transform::embeddedConnector);
        }
        return transform.derived;
    }

    private void embeddedConnector(String name, Value connector) {
        Map<String, Object> properties = new LinkedHashMap<>(Value.members(connector.at("Properties")));
        properties.put("Source", Map.of("Id", parent.id()));
        add(parent.id() + name, CONNECTOR, connector, properties);
    }

    private void event(String name, Value event) {
        String id = parent.id() + name;
        Map<String, Object> properties = new LinkedHashMap<>(Value.members(event.at("Properties")));
        switch (Value.text(event.at("Type"))) {
            case "SQS" -> mapping(id, event, properties.remove("Queue"), properties);
            case "SNS" -> subscription(id, event, properties);
            default -> {}
        }
    }

    private void mapping(String id, Value event, @Nullable Object queueArn, Map<String, Object> properties) {
        properties.put("EventSourceArn", Objects.requireNonNullElse(queueArn, ""));
        properties.put("FunctionName", Map.of("Ref", parent.id()));
        add(id, Resource.MAPPING, event, properties);
    }

    /** With {@code SqsSubscription}, the topic reaches the function through a new or an existing queue. */
    private void subscription(String id, Value event, Map<String, Object> properties) {
        Object topic = Objects.requireNonNullElse(properties.remove("Topic"), "");
        Value viaQueue = (Value) properties.remove("SqsSubscription");
        Object endpoint = arnOf(parent.id());
        boolean hasQueue = viaQueue instanceof Value.Entries || Yaml11.isTrue(viaQueue);
        if (hasQueue) {
            Map<String, Object> options = new LinkedHashMap<>(Value.members(viaQueue));
            if (!(viaQueue instanceof Value.Entries)) {
                add(id + "Queue", Resource.QUEUE, event, queueFor(event.at("Properties", "Topic")));
            }
            endpoint = options.getOrDefault("QueueArn", arnOf(id + "Queue"));
            Object url = options.getOrDefault("QueueUrl", Map.of("Ref", id + "Queue"));
            options.keySet().removeAll(List.of("QueueArn", "QueueUrl", "QueuePolicyLogicalId"));
            add(
                    id + "QueuePolicy",
                    Resource.QUEUE_POLICY,
                    event,
                    Map.of("Queues", List.of(url), "PolicyDocument", policy(topic, endpoint)));
            mapping(id + "EventSourceMapping", event, endpoint, options);
        }
        properties.putAll(Map.of("TopicArn", topic, "Protocol", hasQueue ? "sqs" : "lambda", "Endpoint", endpoint));
        add(id, Resource.SUBSCRIPTION, event, properties);
    }

    /** SAM copies {@code FifoTopic} to the new queue, but only if the event refers directly to a declared topic. */
    private Map<String, Object> queueFor(@Nullable Value topicArn) {
        Value topic = parent.template().at("Resources", logicalIdIn(topicArn));
        Value fifo = topic != null && Value.text(topic.at("Type")).equals(Resource.TOPIC)
                ? topic.at("Properties", "FifoTopic")
                : null;
        return fifo == null ? Map.of() : Map.of("FifoQueue", fifo);
    }

    /** What a {@code Ref} or {@code Fn::GetAtt} refers to; empty for any other value. */
    private static String logicalIdIn(@Nullable Value value) {
        String function = value == null ? null : Resolver.functionOf(value);
        if (value == null || !"Ref".equals(function) && !"Fn::GetAtt".equals(function)) {
            return "";
        }
        List<Value> path = Value.oneOrMore(Resolver.argumentOf(value));
        return path.isEmpty() ? "" : StringUtils.substringBefore(Value.text(path.get(0)), '.');
    }

    static Map<String, String> arnOf(String id) {
        return Map.of("Fn::GetAtt", id + ".Arn");
    }

    /** The policy that lets a topic send to a queue. */
    static Map<String, Object> policy(Object topicArn, Object queueArn) {
        Map<String, Object> statement = new LinkedHashMap<>(); // in a fixed order, or each start would change it
        statement.put("Effect", "Allow");
        statement.put("Principal", Map.of("Service", "sns.amazonaws.com"));
        statement.put("Action", "sqs:SendMessage");
        statement.put("Resource", queueArn);
        statement.put("Condition", Map.of("ArnEquals", Map.of("aws:SourceArn", topicArn)));
        Map<String, Object> policy = new LinkedHashMap<>();
        policy.put("Version", "2012-10-17");
        policy.put("Statement", List.of(statement));
        return policy;
    }

    private void add(String id, String type, Value origin, Map<String, Object> properties) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("Properties", properties));
        Value condition = parent.at("Condition");
        if (condition != null) {
            body.put("Condition", condition);
        }
        Location at = origin.location();
        derived.add(new Resource(parent.template(), id, type, at, Value.of(at, body), true));
    }
}
