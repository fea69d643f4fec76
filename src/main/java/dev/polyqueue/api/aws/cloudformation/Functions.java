package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.api.aws.cloudformation.Part.Needed;
import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Converts functions, their environments and their triggers. */
record Functions(Map<String, Resource> byName, PropertyReader properties, OtherStacks otherStacks, Findings findings) {

    /** Each source other than SQS requires one of these in its mappings. */
    private static final List<String> OF_OTHER_SOURCES =
            List.of("StartingPosition", "Queues", "Topics", "DocumentDBEventSourceConfig");

    private static final int DEFAULT_TIMEOUT_SECONDS = 3;

    /** Also reports the names that are used twice. */
    static Map<String, Resource> index(List<Resource> functions, Findings findings) {
        Map<String, Resource> byName = new HashMap<>();
        for (Resource function : functions) {
            String name = function.nameOrId();
            Resource first = byName.put(name, function);
            if (first != null && function.mustExist() && first.mustExist()) {
                findings.error(function.location(), "the name " + name + " is already used at " + first.location());
            }
        }
        return byName;
    }

    List<Part> trigger(Resource mapping, Set<Key> taken) {
        if (!mapping.mayExist() || hasOtherSource(mapping) || !mapping.exists()) {
            return List.of();
        }
        Value source = otherStacks.withStandIn(mapping, mapping.required("EventSourceArn"), "sqs", false);
        Arn arn = otherStacks.arn(mapping, source, "sqs", "a queue");
        Key function = keyOf(mapping, mapping.required("FunctionName"));
        warnOfAnotherRegion(mapping, source);
        Needed queue = otherStacks.triggerQueue(mapping, arn, source.location(), taken);
        Map<String, Object> keys = properties.copy(mapping, Schema.MAPPING);
        keys.put("queue", Value.of(source.location(), queue.key().name()));
        keys.put("Tags", properties.tags(mapping));
        Needed consumer = consumer(function).orElse(needed(function, mapping, Map.of("endpoint", "")));
        int seconds = seconds(Value.text(consumer.settings().at("Timeout")), 0);
        Part trigger = new Part.Child(function, mapping, Value.of(mapping.location(), keys));
        return List.of(queue, consumer, trigger, new Part.Consumed(queue.key(), mapping, arn, seconds));
    }

    private void warnOfAnotherRegion(Resource mapping, Value queueArn) {
        String region = mapping.deployment().region();
        Arn.parse(mapping.exact().text(queueArn))
                .filter(written -> !written.region().equals(region))
                .ifPresent(written -> findings.warn(
                        queueArn.location(),
                        "this queue is in " + written.region()
                                + ", but AWS requires it to be in its function's region, " + region
                                + ". If you deploy to another region, set AWS::Region in the template parameters"));
    }

    /** Whether a mapping reads a stream or a broker. None of its values are needed then, not even its condition. */
    private static boolean hasOtherSource(Resource mapping) {
        Value source = mapping.property("EventSourceArn");
        return OF_OTHER_SOURCES.stream().anyMatch(key -> mapping.property(key) != null)
                && !mapping.resolver(Mode.GUESSES).optionalText(source).contains(":sqs:");
    }

    static Key keyOf(Resource owner, Value function) {
        return new Key(Kind.FUNCTION, nameIn(owner.exact().text(function)));
    }

    /** Reads a name or an ARN, with or without a version or alias. */
    static String nameIn(String function) {
        return function.replaceFirst("^.*?:function:", "").split(":", 2)[0];
    }

    /** A function that a queue or topic invokes, if a template has it. Creating others would only slow tests down. */
    Optional<Needed> consumer(Key key) {
        return Optional.ofNullable(byName.get(key.name()))
                .map(function -> needed(key, function, Map.of("endpoint", "", "Timeout", timeout(function))));
    }

    private static Needed needed(Key function, Resource source, Map<String, Object> settings) {
        return new Needed(function, source, Value.of(source.location(), settings), "");
    }

    private static Value timeout(Resource function) {
        Value timeout = function.exact().resolve(function.property("Timeout"));
        timeout = timeout != null ? timeout : function.exact().resolve(function.global("Timeout"));
        return timeout != null ? Yaml11.read(timeout) : Value.of(function.location(), DEFAULT_TIMEOUT_SECONDS);
    }

    /** An invalid timeout is reported when the queue file is read. */
    private static int seconds(String timeout, int fallback) {
        return timeout.matches("[0-9]{1,9}") ? Integer.parseInt(timeout) : fallback;
    }

    /** A function with its environment. Never fails, because a test may not need all variables. */
    static TemplateResource toResource(Resource function, UnaryOperator<String> translate) {
        String timeout = attempt(() -> Value.text(timeout(function))).orElse("");
        int seconds = seconds(timeout, DEFAULT_TIMEOUT_SECONDS);
        return new Variables(function, translate).toResource(function.id(), function.nameOrId(), seconds);
    }
}
