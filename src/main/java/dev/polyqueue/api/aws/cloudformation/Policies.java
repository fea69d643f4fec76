package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.api.aws.cloudformation.Part.Policy;
import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the access policies of the queues and topics that are created. */
record Policies(Set<Key> created, Findings findings) {

    /** A queue or topic, and its policy. Either may fail to resolve. */
    private record Target(Supplier<String> name, Supplier<Value> document) {}

    List<Policy> read(Template template) {
        List<Policy> all = new ArrayList<>();
        for (Resource connector : template.ofType(SamTransform.CONNECTOR)) {
            all.addAll(read(connector, Kind.QUEUE, () -> destinations(template, connector)));
        }
        for (Resource policy : template.ofType(Resource.QUEUE_POLICY, "AWS::SQS::QueueInlinePolicy")) {
            all.addAll(read(policy, Kind.QUEUE, () -> targets(policy, "Queue", "Queues")));
        }
        for (Resource policy : template.ofType("AWS::SNS::TopicPolicy", "AWS::SNS::TopicInlinePolicy")) {
            all.addAll(read(policy, Kind.TOPIC, () -> targets(policy, "TopicArn", "Topics")));
        }
        return all;
    }

    /** Stops at the first target that fails. */
    private List<Policy> read(Resource policy, Kind kind, Supplier<List<Target>> targets) {
        String what = "the policy " + policy.id();
        List<Policy> policies = new ArrayList<>();
        Optional<List<Target>> found = findings.reportOrSkip(what, () -> policy.exists() ? targets.get() : null);
        for (Target target : found.orElse(List.of())) {
            Optional<Key> key = findings.reportOrSkip(what, target.name()).map(name -> new Key(kind, name));
            Optional<Policy> read = key.flatMap(it -> findings.reportOrSkip(what, () -> resolve(policy, it, target)));
            key.ifPresent(it -> policies.add(read.orElse(new Policy(it, policy, null))));
            if (read.isEmpty()) {
                break;
            }
        }
        return policies;
    }

    /** A connector from a topic to a queue gives the queue a policy. */
    private static List<Target> destinations(Template template, Resource connector) {
        Resource topic = template.resource(Value.text(connector.at("Properties", "Source", "Id")));
        Value destination = connector.property("Destination");
        if (topic == null || !topic.type().equals(Resource.TOPIC)) {
            return List.of();
        }
        List<Target> targets = new ArrayList<>();
        for (Value each : Value.oneOrMore(destination)) {
            Resource queue = template.resource(Value.text(each.at("Id")));
            if (queue != null && queue.type().equals(Resource.QUEUE)) {
                Object policy = SamTransform.policy(Map.of("Ref", topic.id()), SamTransform.arnOf(queue.id()));
                targets.add(new Target(queue::name, () -> Value.of(connector.location(), policy)));
            }
        }
        return targets;
    }

    private static List<Target> targets(Resource policy, String one, String many) {
        Value single = policy.property(one);
        List<Value> addresses =
                single != null ? List.of(single) : policy.exact().items(policy.required(many));
        return addresses.stream()
                .map(address -> new Target(() -> name(policy, address), () -> policy.required("PolicyDocument")))
                .toList();
    }

    private static String name(Resource policy, Value target) {
        String address = policy.exact().optionalText(target);
        if (policy.type().startsWith("AWS::SQS::") && address.startsWith("arn:")) {
            throw invalid(target.location(), "this must be a queue's URL, which Ref returns, not its ARN");
        }
        return address.substring(Math.max(address.lastIndexOf('/'), address.lastIndexOf(':')) + 1);
    }

    private Policy resolve(Resource policy, Key key, Target target) {
        Resolver resolver = policy.resolver(Mode.STAND_INS);
        Value document = resolver.evaluate(target.document().get());
        return new Policy(key, policy, created.contains(key) && document != null ? resolve(resolver, document) : null);
    }

    /** Leaves out a statement with a missing value only if it allows something, so that access is never widened. */
    private @Nullable Value resolve(Resolver resolver, Value document) {
        if (!(resolver.evaluate(document.at("Statement")) instanceof Value.Items statements)) {
            return resolver.resolve(document);
        }
        List<Value> kept = statements.values().stream()
                .filter(each -> !Value.text(each.at("Effect")).equals("Allow")
                        || findings.reportOrSkip("a policy statement", () -> resolver.resolve(each))
                                .isPresent())
                .toList();
        Map<String, Object> members = new LinkedHashMap<>(Value.members(document));
        members.put("Statement", kept);
        return kept.isEmpty() ? null : resolver.resolve(Value.of(document.location(), members));
    }
}
