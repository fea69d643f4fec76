package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.Findings.attempt;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.Draft.Declaration;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stands in for the queues and topics that a template uses, but whose stacks were not given. */
record OtherStacks(Template template, Draft draft, Findings findings, PropertyReader properties) {

    /** What to do about an ARN that has the deployment's account. */
    static final String HOW_TO_TRANSLATE =
            "If you deploy to that account, set AWS::AccountId and AWS::Region in the template parameters";

    private static final String VISIBILITY_TIMEOUT = "VisibilityTimeout";
    private static final int DEFAULT_VISIBILITY_SECONDS = 30;

    /** Leaves room for a prefix and a suffix in a queue's name. */
    private static final int MAX_IMPORT_LENGTH = 60;

    /** If a value imports an ARN that nothing exports, invents one. Other imports of that name then get it too. */
    void nameImport(Value value, String service, boolean isFifo) {
        if (!"Fn::ImportValue".equals(Resolver.functionOf(value))) {
            return;
        }
        String export = template.exact.text(Resolver.argumentOf(value));
        Exports exports = template.application.exports;
        if (template.supplied(export) == null && !exports.has(export)) {
            String name = "imported-" + Template.shorten(export.replaceAll("[^\\w-]", "-"), MAX_IMPORT_LENGTH)
                    + (isFifo ? ".fifo" : "");
            exports.invent(export, template.arn(service, name));
            findings.warn(
                    value.location(),
                    "no template exports " + export + ", so " + name + " stands in for it. Load that stack's template"
                            + " too, or set " + export + " in the template parameters");
        }
    }

    /** A topic from another stack is created too, so that a test can publish to it. */
    Declaration topic(Value topicArn) {
        Arn arn = properties.arn(topicArn, "sns", "a topic");
        return draft.topics.computeIfAbsent(arn.resource(), name -> {
            if (!template.application.exports.isInvented(name)) {
                findings.warn(
                        topicArn.location(),
                        "no template declares the topic " + name + ", so it is created with default settings"
                                + (isLocal(arn) ? "" : ", but not under the ARN " + arn + ". " + HOW_TO_TRANSLATE));
            }
            return withDefaults(topicArn.location(), "FifoTopic", name);
        });
    }

    /** Provides the target of a redrive policy. Mistakes are reported when the policy itself is read. */
    void deadLetterQueue(@Nullable Value redrivePolicy, boolean isFifo) {
        attempt(() -> Stream.ofNullable(template.exact.evaluate(redrivePolicy))
                        .flatMap(policy -> Stream.ofNullable(policy.at("deadLetterTargetArn")))
                        .forEach(target -> queue(target, isFifo)))
                .ifPresent(reportedLater -> {});
    }

    /** Provides the queue that an ARN names, unless it is in another account or region. */
    void queue(Value queueArn, boolean isFifo) {
        nameImport(queueArn, "sqs", isFifo);
        Arn.parse(template.application.translation.ofAddresses(template.exact.optionalText(queueArn)))
                .filter(arn -> arn.service().equals("sqs") && isLocal(arn))
                .ifPresent(arn -> provide(arn.resource(), queueArn.location()));
    }

    /** Provides a trigger's queue. Lambda refuses one whose visibility timeout is shorter than the function's. */
    void triggerQueue(String name, Location usedAt, int timeoutSeconds) {
        provide(name, usedAt);
        Declaration queue = draft.externalQueues.get(name);
        if (queue != null
                && timeoutSeconds > (int) queue.keys().getOrDefault(VISIBILITY_TIMEOUT, DEFAULT_VISIBILITY_SECONDS)) {
            queue.keys().put(VISIBILITY_TIMEOUT, timeoutSeconds);
        }
    }

    private void provide(String name, Location usedAt) {
        if (draft.queue(name) == null) {
            draft.externalQueues.put(name, withDefaults(usedAt, "FifoQueue", name));
        }
    }

    private static Declaration withDefaults(Location location, String fifoKey, String name) {
        return new Declaration(location, new HashMap<>(Map.of(fifoKey, name.endsWith(".fifo"))));
    }

    private boolean isLocal(Arn arn) {
        Translation translation = template.application.translation;
        return translation.isLocalAccount(arn.account()) && translation.region.equals(arn.region());
    }

    /** Names each nested stack whose template was not given. It is never read from where the parent says it is. */
    void warnOfNestedStacks() {
        for (Resource nested : template.ofType("AWS::CloudFormation::Stack", "AWS::Serverless::Application")) {
            Value body = nested.body();
            Optional<Template> child = Stream.of(
                            body.at("Properties", "TemplateURL"),
                            body.at("Properties", "Location"),
                            body.at("Metadata", "aws:asset:path"))
                    .map(path -> Problems.excerpt(Value.text(path)).replaceFirst("^[./]+", ""))
                    .flatMap(path -> template.application.templates.stream()
                            .filter(other -> other != template && other.isAt(path)))
                    .findFirst();
            if (child.isPresent()) {
                template.usedIds.add(nested.id());
                warnOfDefaults(nested, child.get());
            } else if (template.mayExist(nested)) {
                findings.warn(
                        nested.location(),
                        "the nested stack " + nested.id() + " is not loaded. To load it, add its template to the list"
                                + " of files, and supply the parameters that its parent passes to it");
            }
        }
    }

    /** A parent's parameters are not passed on. Those without a default are reported when they are needed. */
    private void warnOfDefaults(Resource nested, Template child) {
        List<String> keys = template.members(nested.body().at("Properties", "Parameters")).keySet().stream()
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
