package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.Findings.attempt;
import static dev.polyqueue.api.aws.cloudformation.PropertyReader.words;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.Draft.Declaration;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Converts a template's functions, their environments and their triggers. */
record Functions(
        Template template, Draft draft, Findings findings, PropertyReader properties, OtherStacks otherStacks) {

    private static final List<String> MAPPING_PROPERTIES = words("""
            EventSourceArn FunctionName Tags KmsKeyArn BatchSize Enabled FilterCriteria FunctionResponseTypes
            MaximumBatchingWindowInSeconds MetricsConfig ProvisionedPollerConfig ScalingConfig""");

    /** Each source other than SQS requires one of these in its mappings. */
    private static final List<String> OF_OTHER_SOURCES =
            List.of("StartingPosition", "Queues", "Topics", "DocumentDBEventSourceConfig");

    private static final int DEFAULT_TIMEOUT_SECONDS = 3;

    /** Makes the functions known by name, to the other templates too. */
    void register() {
        for (Resource function : all()) {
            Draft.Function first = draft.functions.put(name(function), new Draft.Function(template, function));
            if (first != null
                    && template.mustExist(function)
                    && first.template().mustExist(first.resource())) {
                findings.error(
                        function.location(),
                        "the name " + name(function) + " is already used at "
                                + first.resource().location());
            }
        }
    }

    private List<Resource> all() {
        return template.ofType(Resource.FUNCTION, Resource.SAM_FUNCTION).stream()
                .filter(template::mayExist)
                .toList();
    }

    /** Never fails, because a test may not need this function. */
    private String name(Resource function) {
        return attempt(() -> template.name(function)).isEmpty()
                ? template.name(function)
                : template.uniqueId(function.id());
    }

    void declareTriggers() {
        template.ofType(Resource.MAPPING).forEach(mapping -> findings.report(() -> trigger(mapping)));
    }

    private void trigger(Resource mapping) {
        if (!template.mayExist(mapping) || hasOtherSource(mapping) || !template.exists(mapping)) {
            return;
        }
        Value source = properties.required(mapping, "EventSourceArn");
        otherStacks.nameImport(source, "sqs", false);
        Arn queue = properties.arn(source, "sqs", "a queue");
        String function = functionName(properties.required(mapping, "FunctionName"));
        if (isInAnotherAccount(queue)) {
            String reason =
                    Problems.excerpt(queue.toString()) + " is in another account. " + OtherStacks.HOW_TO_TRANSLATE;
            findings.warn(source.location(), "skipping " + mapping.id() + " because " + reason);
            draft.skippedTriggers.put(function, reason);
            return;
        }
        warnOfAnotherRegion(source);
        Map<String, Object> keys = properties.copy(mapping, MAPPING_PROPERTIES);
        keys.put("queue", Value.of(source.location(), queue.resource()));
        keys.put("Tags", properties.tags(mapping));
        Declaration consumer = consumer(function, mapping.location());
        consumer.children().add(Value.of(mapping.location(), keys));
        String timeout = Value.text((Value) consumer.keys().get("Timeout"));
        otherStacks.triggerQueue(
                queue.resource(), source.location(), timeout.matches("[0-9]{1,3}") ? Integer.parseInt(timeout) : 0);
        template.usedIds.add(mapping.id());
    }

    /** Unless the deployment's account is known, the name of a declared queue is taken to mean that queue. */
    private boolean isInAnotherAccount(Arn queue) {
        Translation translation = template.application.translation;
        return !translation.isLocalAccount(queue.account())
                && !(translation.isLocalAccount(template.account) && draft.queues.containsKey(queue.resource()));
    }

    private void warnOfAnotherRegion(Value queueArn) {
        Arn.parse(template.exact.text(queueArn))
                .filter(written -> !written.region().equals(template.region))
                .ifPresent(written -> findings.warn(
                        queueArn.location(),
                        "this queue is in " + written.region()
                                + ", but AWS requires it to be in its function's region, " + template.region
                                + ". If you deploy to another region, set AWS::Region in the template parameters"));
    }

    /** Whether a mapping reads a stream or a broker. None of its values are needed then, not even its condition. */
    private boolean hasOtherSource(Resource mapping) {
        Value source = template.property(mapping, "EventSourceArn");
        return OF_OTHER_SOURCES.stream().anyMatch(key -> template.property(mapping, key) != null)
                && !template.guessing.optionalText(source).contains(":sqs:");
    }

    /** Reads a name or an ARN, with or without a version or alias. */
    private String functionName(Value function) {
        return template.exact.text(function).replaceFirst("^.*?:function:", "").split(":", 2)[0];
    }

    /** Declares the function that a subscription invokes, if a template has it. */
    void subscribe(Value endpoint) {
        String name = functionName(endpoint);
        if (draft.functions.containsKey(name)) {
            consumer(name, endpoint.location());
        }
    }

    private Declaration consumer(String name, Location usedAt) {
        Draft.Function function = draft.functions.get(name);
        Declaration declaration = new Declaration(
                function == null ? usedAt : function.resource().location(),
                new LinkedHashMap<>(Map.of("endpoint", "")));
        if (draft.consumers.putIfAbsent(name, declaration) == null && function != null) {
            function.template().usedIds.add(function.resource().id());
            declaration.keys().put("Timeout", timeout(function.template(), function.resource()));
        }
        return Objects.requireNonNull(draft.consumers.get(name));
    }

    private static Value timeout(Template owner, Resource function) {
        Value timeout = owner.exact.resolve(owner.property(function, "Timeout"));
        timeout = timeout != null ? timeout : owner.exact.resolve(owner.global(function, "Timeout"));
        return timeout != null ? timeout : Value.of(function.location(), DEFAULT_TIMEOUT_SECONDS);
    }

    /** The functions with their environments. Never fails, because a test may not need all variables. */
    List<TemplateResource> resources() {
        return all().stream().map(this::resource).toList();
    }

    private TemplateResource resource(Resource function) {
        Variables variables = new Variables(template);
        variables.read(() -> template.global(function, "Environment"));
        variables.read(() -> template.property(function, "Environment"));
        String name = name(function);
        return new TemplateResource(
                Kind.FUNCTION,
                template.stack,
                function.id(),
                name,
                variables.resolved,
                variables.unresolved,
                timeoutSeconds(function),
                draft.skippedTriggers.getOrDefault(name, ""));
    }

    /** A bad timeout is reported by {@link #consumer}, and matters to no other function. */
    private int timeoutSeconds(Resource function) {
        String text =
                attempt(() -> timeout(template, function)).isEmpty() ? Value.text(timeout(template, function)) : "";
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : DEFAULT_TIMEOUT_SECONDS;
    }
}
