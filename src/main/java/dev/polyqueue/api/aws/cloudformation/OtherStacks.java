package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;
import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.api.aws.cloudformation.Part.Needed;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Stands in for the queues and topics that a template uses, but whose stacks were not given. */
record OtherStacks(Exports exports, Translation translation, Findings findings) {

    /** What to do about an ARN that has the deployment's account. */
    private static final String HOW_TO_TRANSLATE =
            "If you deploy to that account, set AWS::AccountId and AWS::Region in the template parameters";

    /** Leaves room for a prefix and a suffix in a queue's name. */
    private static final int MAX_STEM_LENGTH = 60;

    /** Returns a value that can be resolved: if it imports an ARN that nothing exports, a stand-in is exported. */
    Value withStandIn(Resource owner, Value value, String service, boolean isFifo) {
        String function = Resolver.functionOf(value);
        Import wanted = function == null ? null : owner.exact().importOf(function, Resolver.argumentOf(value));
        if (wanted == null || !wanted.mayStandIn()) {
            return value;
        }
        String export = wanted.key();
        if (owner.template().supplied(export) == null && !exports.hasStandIn(export)) {
            String name = "imported-" + Template.shorten(export.replaceAll("[^\\w-]", "-"), MAX_STEM_LENGTH)
                    + (isFifo ? ".fifo" : "");
            exports.invent(export, owner.deployment().arn(service, name));
            findings.warn(
                    value.location(),
                    "no template provides " + export + ", so " + name + " stands in for it. Load that stack's template"
                            + " too, or set " + export + " in the template parameters");
        }
        return value;
    }

    /** Reads an ARN, as it is in the test's account. */
    Arn arn(Resource owner, Value value, String service, String what) {
        String text = owner.exact().text(value);
        return Arn.parse(translation.ofAddresses(text))
                .filter(arn -> arn.service().equals(service))
                .orElseThrow(() -> invalid(value.location(), "this must be the ARN of " + what + ", not " + text));
    }

    /** A topic from another stack is created too, so that a test can publish to it. */
    Needed topic(Resource owner, Value topicArn) {
        Arn arn = arn(owner, topicArn, "sns", "a topic");
        String warning = "no template declares the topic " + arn.resource() + ", so it is created with default settings"
                + (translation.isLocal(arn) ? "" : ", but not under the ARN " + arn + ". " + HOW_TO_TRANSLATE);
        return needed(Kind.TOPIC, arn.resource(), owner, topicArn.location(), warning);
    }

    /** The target of a resource's redrive policy, if any. Mistakes are reported when the policy itself is read. */
    List<Needed> deadLetterQueue(Resource owner, boolean isFifo) {
        return attempt(() -> owner.exact().evaluate(owner.property("RedrivePolicy")))
                .map(policy -> policy.at("deadLetterTargetArn"))
                .flatMap(target -> attempt(() -> localQueue(owner, target, isFifo)))
                .orElse(List.of());
    }

    /** The queue that an ARN names, unless it is in another account or region. */
    List<Needed> localQueue(Resource owner, Value queueArn, boolean isFifo) {
        String text = owner.exact().optionalText(withStandIn(owner, queueArn, "sqs", isFifo));
        return Arn.parse(translation.ofAddresses(text))
                .filter(arn -> arn.service().equals("sqs") && translation.isLocal(arn))
                .map(arn -> List.of(queue(owner, arn.resource(), queueArn.location())))
                .orElse(List.of());
    }

    /** Another account's queue gets a stand-in, whose name tells it from all other queues of the same name. */
    Needed triggerQueue(Resource mapping, Arn arn, Location usedAt, Set<Key> taken) {
        if (translation.isLocalAccount(arn.account())) {
            return queue(mapping, arn.resource(), usedAt);
        }
        String suffix = arn.resource().endsWith(".fifo") ? ".fifo" : "";
        String full = String.join("-", arn.resource().replaceFirst("\\.fifo$", ""), arn.account(), arn.region());
        String stem = Template.shorten(full.replaceAll("[^\\w-]", "-"), MAX_STEM_LENGTH);
        String name = stem + suffix;
        for (int n = 2; taken.contains(new Key(Kind.QUEUE, name)); n++) {
            name = stem + "-" + n + suffix;
        }
        String warning = arn + " is in another account, so " + name + " stands in for it. " + HOW_TO_TRANSLATE;
        return needed(Kind.QUEUE, name, mapping, usedAt, warning);
    }

    private Needed queue(Resource owner, String name, Location usedAt) {
        String warning = "no template declares the queue " + name + ", so it is created unless it exists";
        return needed(Kind.QUEUE, name, owner, usedAt, warning);
    }

    private Needed needed(Kind kind, String name, Resource owner, Location at, String warning) {
        Value settings = Value.of(at, Map.of(kind == Kind.QUEUE ? "FifoQueue" : "FifoTopic", name.endsWith(".fifo")));
        return new Needed(new Key(kind, name), owner, settings, exports.isInvented(name) ? "" : warning);
    }

    /** Returns whether a nested stack's template was given. It is never read from where the parent says it is. */
    boolean checkNestedStack(Resource nested, List<Template> templates) {
        Optional<Template> child = Stream.of(
                        nested.at("Properties", "TemplateURL"),
                        nested.at("Properties", "Location"),
                        nested.at("Metadata", "aws:asset:path"))
                .map(path -> Problems.excerpt(Value.text(path)).replaceFirst("^[./]+", ""))
                .flatMap(path -> templates.stream().filter(other -> other != nested.template() && other.isAt(path)))
                .findFirst();
        if (child.isPresent()) {
            warnOfDefaults(nested, child.get());
        } else if (nested.mayExist()) {
            findings.warn(
                    nested.location(),
                    "the nested stack " + nested.id() + " is not loaded. To load it, add its template to the list"
                            + " of files, and supply the parameters that its parent passes to it");
        }
        return child.isPresent();
    }

    /** A parent's parameters are not passed on. Those without a default are reported when they are needed. */
    private void warnOfDefaults(Resource nested, Template child) {
        List<String> keys = child.members(nested.at("Properties", "Parameters")).keySet().stream()
                .filter(key -> child.hasDefault(key) && child.supplied(key) == null)
                .map(child::ownKey)
                .sorted()
                .toList();
        if (!keys.isEmpty()) {
            findings.warn(
                    nested.location(),
                    "the nested stack " + nested.id() + " uses its defaults instead of the values that its parent"
                            + " passes to it. Set " + String.join(", ", keys) + " in the template parameters");
        }
    }
}
