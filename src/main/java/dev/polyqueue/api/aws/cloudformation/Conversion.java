package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.http.ErrorMessages;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns an application's templates into one queue file, a subject at a time. */
final class Conversion {

    private final Application application;
    private final Findings findings;
    private final Draft draft = new Draft();

    /** What converts each subject of one template. */
    private record Subjects(
            QueuesAndTopics queuesAndTopics, Functions functions, Policies policies, OtherStacks otherStacks) {}

    Conversion(Application application, Findings findings) {
        this.application = application;
        this.findings = findings;
    }

    /**
     * Finishes each step for all templates before it starts the next, so that their order does not matter.
     *
     * @param givenKeys the keys of the values that were supplied for these templates alone
     */
    Converted run(Set<String> givenKeys) {
        List<Subjects> all = application.templates.stream().map(this::subjects).toList();
        application.templates.forEach(template -> application.exports.addAll(template, findings));
        all.forEach(each -> each.functions.register());
        all.forEach(each -> each.queuesAndTopics.declareQueues());
        all.forEach(each -> each.queuesAndTopics.declareTopics());
        all.forEach(each -> each.queuesAndTopics.nameFifoImports());
        all.forEach(each -> each.queuesAndTopics.declareSubscriptions());
        all.forEach(each -> each.functions.declareTriggers());
        all.forEach(each -> each.policies.attach());
        openExternalQueuesToTopics();
        List<TemplateResource> resources = new ArrayList<>();
        all.forEach(each -> resources.addAll(each.functions.resources()));
        resources.addAll(draft.queuesAndTopics);

        all.forEach(each -> each.otherStacks.warnOfNestedStacks());
        warnOfExternalQueues();
        warnOfUnknownKeys(givenKeys);
        application.templates.forEach(this::warnOfSkippedResources);
        Value queueFile = application.translation.ofQueueFile(draft.toQueueFile(application.location));
        return new Converted(queueFile, resources, summary(), findings.warnings());
    }

    private Subjects subjects(Template template) {
        PropertyReader properties = new PropertyReader(template, findings);
        OtherStacks otherStacks = new OtherStacks(template, draft, findings, properties);
        Functions functions = new Functions(template, draft, findings, properties, otherStacks);
        return new Subjects(
                new QueuesAndTopics(template, draft, findings, properties, otherStacks, functions),
                functions,
                new Policies(template, draft, findings, properties),
                otherStacks);
    }

    /** Such a queue's policy is in the stack that was not given, so assume that it allows the subscriptions. */
    private void openExternalQueuesToTopics() {
        Translation local = application.translation;
        draft.topicsByQueue().forEach((name, topics) -> {
            Draft.Declaration queue = draft.externalQueues.get(name);
            if (queue != null && !draft.policyTargets.contains(queue)) {
                List<String> arns =
                        topics.stream().map(topic -> local.arn("sns", topic)).toList();
                queue.keys().put("Policy", SamTransform.policy(arns, local.arn("sqs", name)));
            }
        });
    }

    private void warnOfExternalQueues() {
        draft.externalQueues.forEach((name, queue) -> {
            if (!application.exports.isInvented(name)) {
                findings.warn(
                        queue.location(),
                        "no template declares the queue " + name + ", so it is created unless it exists");
            }
        });
    }

    private void warnOfUnknownKeys(Set<String> givenKeys) {
        Set<String> unknown = new HashSet<>(givenKeys);
        application.templates.forEach(template -> template.knownKeys().forEach(unknown::remove));
        String subject = application.templates.size() == 1 ? "the template has no" : "no template has a";
        unknown.forEach(key -> findings.warn(application.location, subject + " parameter named " + key));
    }

    private void warnOfSkippedResources(Template template) {
        for (Resource macro : template.ofType(Resource.MACRO)) {
            findings.warn(macro.location(), "skipping " + macro.id() + ", which has no plain Type");
        }
        new SourceScanner(template, draft).warn(findings);
    }

    private String summary() {
        String files = application.templates.stream().map(Template::file).collect(Collectors.joining(", "));
        String skipped = application.templates.stream()
                .flatMap(template -> template.resources.values().stream()
                        .filter(resource -> !template.usedIds.contains(resource.id())))
                .collect(Collectors.groupingBy(Resource::type, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(type -> type.getValue() + " " + type.getKey())
                .collect(Collectors.joining(", "));
        return "Loaded " + draft.contents() + " from "
                + ErrorMessages.abbreviate(files.isEmpty() ? application.location.file() : files)
                + (skipped.isEmpty() ? "" : ". Skipped " + ErrorMessages.abbreviate(skipped));
    }
}
