package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.cloudformation.Draft.Declaration;
import dev.polyqueue.platform.yaml.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives queues and topics the access policies that a template declares for them. */
record Policies(Template template, Draft draft, Findings findings, PropertyReader properties) {

    void attach() {
        template.ofType(SamTransform.CONNECTOR).forEach(connector -> reportPolicy(connector, this::connector));
        template.ofType(Resource.QUEUE_POLICY, "AWS::SQS::QueueInlinePolicy")
                .forEach(policy -> reportPolicy(policy, each -> policy(each, "Queue", "Queues", draft::queue)));
        template.ofType("AWS::SNS::TopicPolicy", "AWS::SNS::TopicInlinePolicy")
                .forEach(policy -> reportPolicy(policy, each -> policy(each, "TopicArn", "Topics", draft.topics::get)));
    }

    private void reportPolicy(Resource policy, Consumer<Resource> convert) {
        findings.reportOrSkip("the policy " + policy.id(), () -> {
            if (template.exists(policy)) {
                convert.accept(policy);
            }
        });
    }

    /** A connector from a topic to a queue gives the queue a policy. */
    private void connector(Resource connector) {
        Resource topic = template.resources.get(Value.text(connector.body().at("Properties", "Source", "Id")));
        Value destination = template.property(connector, "Destination");
        if (topic == null || !topic.type().equals(Resource.TOPIC) || destination == null) {
            return;
        }
        for (Value each : destination instanceof Value.Items list ? list.values() : List.of(destination)) {
            Resource queue = template.resources.get(Value.text(each.at("Id")));
            if (queue != null && queue.type().equals(Resource.QUEUE)) {
                Object policy = SamTransform.policy(Map.of("Ref", topic.id()), SamTransform.arnOf(queue.id()));
                setPolicy(connector, draft.queue(template.name(queue)), Value.of(connector.location(), policy));
            }
        }
    }

    private void policy(Resource policy, String one, String many, Function<String, @Nullable Declaration> targets) {
        Value single = template.property(policy, one);
        for (Value target :
                single != null ? List.of(single) : template.exact.items(properties.required(policy, many))) {
            String address = template.exact.optionalText(target);
            if (one.equals("Queue") && address.startsWith("arn:")) {
                throw invalid(target.location(), "this must be a queue's URL, which Ref returns, not its ARN");
            }
            String name = address.substring(Math.max(address.lastIndexOf('/'), address.lastIndexOf(':')) + 1);
            setPolicy(policy, targets.apply(name), properties.required(policy, "PolicyDocument"));
        }
    }

    /** Leaves out a statement with a missing value only if it allows something, so that access is never widened. */
    private void setPolicy(Resource policy, @Nullable Declaration target, Value written) {
        Resolver resolver = template.withStandIns;
        if (target != null) {
            draft.policyTargets.add(target);
        }
        Value document = resolver.evaluate(written);
        if (target == null || document == null) {
            return;
        }
        if (resolver.evaluate(document.at("Statement")) instanceof Value.Items statements) {
            List<Value> kept = new ArrayList<>();
            for (Value statement : statements.values()) {
                if (!Value.text(statement.at("Effect")).equals("Allow")
                        || findings.reportOrSkip("a policy statement", () -> resolver.resolve(statement))) {
                    kept.add(statement);
                }
            }
            if (kept.isEmpty()) {
                return;
            }
            Map<String, Object> members = new LinkedHashMap<>(Value.members(document));
            members.put("Statement", kept);
            document = Value.of(document.location(), members);
        }
        if (target.keys().put("Policy", Objects.requireNonNull(resolver.resolve(document))) != null) {
            findings.warn(
                    policy.location(), policy.id() + " replaces another policy. On AWS, only one of them applies");
        }
        template.usedIds.add(policy.id());
    }
}
