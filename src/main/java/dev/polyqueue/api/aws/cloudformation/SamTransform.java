package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
    private final Findings findings;
    private final List<Resource> derived = new ArrayList<>();

    private SamTransform(Resource parent, Findings findings) {
        this.parent = parent;
        this.findings = findings;
    }

    static List<Resource> expand(Resource resource, Findings findings) {
        SamTransform transform = new SamTransform(resource, findings);
        if (resource.type().equals(Resource.SAM_FUNCTION)) {
            transform.events();
        } else if (resource.type().equals(Resource.TOPIC)) {
            transform.members(resource.at("Connectors")).forEach(transform::embeddedConnector);
        }
        return transform.derived;
    }

    /** The evaluated {@code Source} or {@code Destination} of a connector, which may have several. */
    static List<Value> ends(Resource connector, String property) {
        Resolver resolver = connector.exact();
        return Value.oneOrMore(resolver.evaluate(connector.property(property))).stream()
                .flatMap(end -> Stream.ofNullable(resolver.evaluate(end)))
                .toList();
    }

    private void embeddedConnector(String name, Value written) {
        Map<String, Value> connector = members(written);
        if (!connector.isEmpty()) {
            Map<String, Object> properties = new LinkedHashMap<>(members(connector.get("Properties")));
            properties.put("Source", Map.of("Id", parent.id()));
            Value condition = connector.containsKey("Condition") ? connector.get("Condition") : parent.at("Condition");
            add(parent.id() + name, CONNECTOR, written, properties, condition);
        }
    }

    private void events() {
        Value events = members(ifRelevant(parent.at("Properties"))).get("Events");
        members(ifRelevant(events)).forEach(this::event);
    }

    private void event(String name, Value written) {
        Map<String, Value> event = members(ifRelevant(written));
        String type = Value.text(evaluate(event.get("Type")));
        if (Schema.EVENTS.containsKey(type)) {
            Map<String, Object> properties = new LinkedHashMap<>(members(event.get("Properties")));
            if (type.equals("SQS")) {
                mapping(parent.id() + name, written, properties.remove("Queue"), properties);
            } else {
                subscription(parent.id() + name, written, properties);
            }
        }
    }

    /** Drops a choice among other kinds of events, because a test need not supply what its condition depends on. */
    private static @Nullable Value ifRelevant(@Nullable Value written) {
        boolean isIrrelevant = written != null
                && Resolver.functionOf(written) != null
                && Resolver.branches(written).stream()
                        .noneMatch(branch -> !Resolver.isPlainMapping(branch) || mayHaveEvent(branch));
        return isIrrelevant ? null : written;
    }

    private static boolean mayHaveEvent(Value value) {
        Value type = value.at("Type");
        if (type != null) {
            return !(type instanceof Value.Scalar) || Schema.EVENTS.containsKey(Value.text(type));
        }
        return Value.members(value).values().stream()
                .flatMap(member -> Resolver.branches(member).stream())
                .anyMatch(member -> Macros.occurIn(member) || mayHaveEvent(member));
    }

    /** The entries of a mapping that a function may compute. */
    private Map<String, Value> members(@Nullable Value written) {
        Value value = evaluate(written);
        if (written instanceof Value.Entries && value != null && !(value instanceof Value.Entries)) {
            findings.error(written.location(), "this must be a mapping, not " + value.kind());
        }
        return parent.template().members(value);
    }

    /** Evaluates a value that decides which resources SAM generates. Null if it has none, or after a mistake. */
    private @Nullable Value evaluate(@Nullable Value written) {
        Macros.warn(written, findings);
        Value value = Macros.without(written);
        String function = value == null ? null : Resolver.functionOf(value);
        if (value == null || function == null) {
            return value;
        }
        if (parent.template().samSeesFunctions()) {
            findings.error(
                    value.location(),
                    "SAM cannot evaluate " + Problems.excerpt(function) + " here. List " + Template.EXTENSIONS
                            + " first in Transform");
            return null;
        }
        Resolver resolver = parent.exact();
        Supplier<@Nullable Value> step = () -> function.equals("Fn::If") // whose branch may be a macro
                ? evaluate(resolver.chosenBranch(Resolver.argumentOf(value), value.location()))
                : resolver.evaluate(value);
        return (parent.mayExist() ? findings.report(step) : attempt(step)).orElse(null);
    }

    private void mapping(String id, Value event, @Nullable Object queueArn, Map<String, Object> properties) {
        properties.put("EventSourceArn", Objects.requireNonNullElse(queueArn, ""));
        properties.put("FunctionName", Map.of("Ref", parent.id()));
        add(id, Resource.MAPPING, event, properties);
    }

    /** With {@code SqsSubscription}, the topic reaches the function through a new or an existing queue. */
    private void subscription(String id, Value event, Map<String, Object> properties) {
        Object topic = Objects.requireNonNullElse(properties.remove("Topic"), "");
        Value viaQueue = evaluate((Value) properties.remove("SqsSubscription"));
        Object endpoint = arnOf(parent.id());
        boolean hasQueue = viaQueue instanceof Value.Entries
                || viaQueue != null
                        && !Value.isNothing(viaQueue)
                        && findings.report(() -> Yaml11.flag(viaQueue)).orElse(false);
        if (hasQueue) {
            Map<String, Object> options = new LinkedHashMap<>(members(viaQueue));
            if (!(viaQueue instanceof Value.Entries)) {
                add(id + "Queue", Resource.QUEUE, event, queueFor(Value.of(event.location(), topic)));
            }
            endpoint = options.getOrDefault("QueueArn", arnOf(id + "Queue"));
            Object url = options.getOrDefault("QueueUrl", Map.of("Ref", id + "Queue"));
            String policyId = Value.text((Value) options.remove("QueuePolicyLogicalId"));
            options.keySet().removeAll(List.of("QueueArn", "QueueUrl"));
            add(
                    policyId.isEmpty() ? id + "QueuePolicy" : policyId,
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
        return path.isEmpty() ? "" : StringUtils.substringBefore(Value.text(path.getFirst()), '.');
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
        add(id, type, origin, properties, parent.at("Condition"));
    }

    private void add(String id, String type, Value origin, Map<String, Object> properties, @Nullable Value condition) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("Properties", properties));
        if (condition != null) {
            body.put("Condition", condition);
        }
        Location at = origin.location();
        derived.add(new Resource(parent.template(), id, type, at, Value.of(at, body), true));
    }
}
