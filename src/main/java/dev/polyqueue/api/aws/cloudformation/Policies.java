package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the access policies of the queues and topics that are created, and notes those that stay unknown. */
record Policies(Set<Key> created, KnownPolicies known, Findings findings) {

    private static final Pattern MAY_NAME_SNS = Pattern.compile("sns\\.|\\*");

    /** A queue or topic, and its policy. Either may fail to resolve. */
    private record Target(Supplier<String> name, Supplier<Value> document) {}

    List<Policy> read(Template template) {
        List<Policy> all = new ArrayList<>();
        for (Resource connector : template.ofType(SamTransform.CONNECTOR)) {
            all.addAll(read(connector, Kind.QUEUE, () -> destinations(template, connector)));
            if (mayConnectUnreadably(template, connector)) {
                known.doubtAll();
            }
        }
        for (Resource policy : template.ofType(Resource.QUEUE_POLICY, Resource.QUEUE_INLINE_POLICY)) {
            all.addAll(read(policy, Kind.QUEUE, () -> targets(policy, "Queue", "Queues")));
        }
        for (Resource policy : template.ofType(Resource.TOPIC_POLICY, Resource.TOPIC_INLINE_POLICY)) {
            all.addAll(read(policy, Kind.TOPIC, () -> targets(policy, "TopicArn", "Topics")));
        }
        return all;
    }

    /** Stops at the first target that fails. */
    private List<Policy> read(Resource policy, Kind kind, Supplier<List<Target>> targets) {
        String what = "the policy " + policy.id();
        List<Policy> policies = new ArrayList<>();
        Optional<List<Target>> found = findings.reportOrSkip(what, () -> policy.exists() ? targets.get() : List.of());
        for (Target target : found.orElse(List.of())) {
            Optional<Key> key = findings.reportOrSkip(what, target.name()).map(name -> new Key(kind, name));
            Optional<Policy> read = key.flatMap(it -> findings.reportOrSkip(what, () -> resolve(policy, it, target)));
            key.ifPresent(it -> policies.add(read.orElse(new Policy(it, policy, null))));
            if (read.isEmpty()) {
                break;
            }
        }
        if (kind == Kind.QUEUE
                && (found.isEmpty() || policies.size() < found.get().size())) {
            known.doubtAll();
        }
        policies.stream().filter(Policies::isUnclear).map(Policy::key).forEach(known::doubt);
        return policies;
    }

    /** Only a deployment knows its organization, and the generated names that begin with the stack's name. */
    private static boolean isUnclear(Policy policy) {
        Value document = policy.document();
        String namePattern = Pattern.quote(policy.source().template().stackName()) + "[\\w-]{0,256}+\\*";
        return document == null
                || Pattern.compile("(?i:aws:SourceOrg)|:" + namePattern)
                        .matcher(String.valueOf(document.plain()))
                        .find();
    }

    /** Whether a connector may lead from a topic to a queue, and has an end that no logical ID names. */
    private static boolean mayConnectUnreadably(Template template, Resource connector) {
        return attempt(() -> SamTransform.ends(connector, "Source").stream()
                        .filter(source -> InvokePermissions.mayHaveType(connector, source, Resource.TOPIC))
                        .flatMap(source -> SamTransform.ends(connector, "Destination").stream()
                                .filter(end -> InvokePermissions.mayHaveType(connector, end, Resource.QUEUE))
                                .flatMap(destination -> Stream.of(source, destination)))
                        .anyMatch(end -> template.resource(Value.text(end.at("Id"))) == null))
                .orElse(true);
    }

    /** A connector from a topic to a queue gives the queue a policy. */
    private static List<Target> destinations(Template template, Resource connector) {
        List<Target> targets = new ArrayList<>();
        for (Resource topic : declaredEnds(template, connector, "Source", Resource.TOPIC)) {
            for (Resource queue : declaredEnds(template, connector, "Destination", Resource.QUEUE)) {
                Object policy = SamTransform.policy(Map.of("Ref", topic.id()), SamTransform.arnOf(queue.id()));
                targets.add(new Target(queue::name, () -> Value.of(connector.location(), policy)));
            }
        }
        return targets;
    }

    private static List<Resource> declaredEnds(Template template, Resource connector, String property, String type) {
        return SamTransform.ends(connector, property).stream()
                .flatMap(end -> Stream.ofNullable(template.resource(Value.text(end.at("Id")))))
                .filter(end -> end.type().equals(type))
                .toList();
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
        return new Policy(
                key, policy, created.contains(key) && document != null ? resolve(resolver, key, document) : null);
    }

    /** Leaves out a statement with a missing value only if it allows something, so that access is never widened. */
    private @Nullable Value resolve(Resolver resolver, Key key, Value document) {
        if (!(resolver.evaluate(document.at("Statement")) instanceof Value.Items statements)) {
            return resolver.resolve(document);
        }
        List<Value> kept = new ArrayList<>();
        for (Value each : statements.values()) {
            if (!Value.text(each.at("Effect")).equals("Allow")
                    || findings.reportOrSkip("a policy statement", () -> resolver.resolve(each))
                            .isPresent()) {
                kept.add(each);
            } else if (mayApplyToTopics(resolver, each)) {
                known.doubt(key);
            }
        }
        Map<String, Object> members = new LinkedHashMap<>(Value.members(document));
        members.put("Statement", kept);
        return kept.isEmpty() ? null : resolver.resolve(Value.of(document.location(), members));
    }

    private static boolean mayApplyToTopics(Resolver resolver, Value statement) {
        return attempt(() -> resolver.resolve(statement.at("Principal")))
                .map(principal ->
                        MAY_NAME_SNS.matcher(String.valueOf(principal.plain())).find())
                .orElse(true);
    }
}
