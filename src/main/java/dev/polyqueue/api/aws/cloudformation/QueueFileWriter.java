package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins parts into a queue file. */
record QueueFileWriter(Translation translation, Findings findings) {

    private static final int DEFAULT_VISIBILITY_SECONDS = 30;

    Value write(Location file, List<Part> parts) {
        List<Value> queues = new ArrayList<>();
        List<Value> externalQueues = new ArrayList<>();
        List<Value> topics = new ArrayList<>();
        List<Value> functions = new ArrayList<>();
        Map<Key, List<Part>> byKey = parts.stream()
                .sorted(Comparator.comparing(part -> !(part instanceof Part.Declared))) // a declaration comes first
                .collect(Collectors.groupingBy(Part::key, LinkedHashMap::new, Collectors.toList()));
        Map<Key, Set<String>> senders = topicsByQueue(parts);
        byKey.forEach((key, own) -> {
            List<Value> section = switch (key.kind()) {
                case QUEUE -> own.getFirst() instanceof Part.Declared ? queues : externalQueues;
                case TOPIC -> topics;
                case FUNCTION -> functions;
            };
            if (own.getFirst() instanceof Part.Declared declared) {
                section.add(entry(key, declared.settings(), own));
            } else if (own.getFirst() instanceof Part.Needed needed) {
                section.add(entry(key, assume(needed, own, senders.getOrDefault(key, Set.of())), own));
            }
        });
        Object sqs = Map.of("queues", queues, "externalQueues", externalQueues);
        Object all = Map.of("sqs", sqs, "sns", Map.of("topics", topics), "lambda", Map.of("functions", functions));
        return translation.ofQueueFile(Value.of(file, all));
    }

    /** The settings of what is used but not declared. Such a queue suits its triggers and allows its topics. */
    private Value assume(Part.Needed needed, List<Part> own, Set<String> topics) {
        Location location = needed.settings().location();
        if (!needed.warning().isEmpty()) {
            findings.warn(location, needed.warning());
        }
        Map<String, Object> keys = new LinkedHashMap<>(Value.members(needed.settings()));
        // Lambda refuses a queue whose visibility timeout is shorter than the function's timeout
        Part.only(Part.Consumed.class, own)
                .mapToInt(Part.Consumed::timeoutSeconds)
                .filter(seconds -> seconds > DEFAULT_VISIBILITY_SECONDS)
                .max()
                .ifPresent(seconds -> keys.put("VisibilityTimeout", seconds));
        if (!topics.isEmpty() && own.stream().noneMatch(Part.Policy.class::isInstance)) { // not even a skipped one
            String queue = translation.arn("sqs", needed.key().name());
            keys.put("Policy", SamTransform.policy(List.copyOf(topics), queue));
        }
        return Value.of(location, keys);
    }

    /** The ARNs of the topics that send to a queue, because it is a subscription's endpoint or dead-letter queue. */
    private Map<Key, Set<String>> topicsByQueue(List<Part> parts) {
        Map<Key, Set<String>> found = new HashMap<>();
        for (Part.Child each : Part.only(Part.Child.class, parts).toList()) {
            queuesOf(each.entry())
                    .map(arn -> found.computeIfAbsent(new Key(Kind.QUEUE, arn.resource()), _ -> new TreeSet<>()))
                    .forEach(arns -> arns.add(translation.arn("sns", each.key().name())));
        }
        return found;
    }

    /** A subscription's queue and dead-letter queue, as far as it has them. */
    static Stream<Arn> queuesOf(Value subscription) {
        return Stream.of(subscription.at("Endpoint"), subscription.at("RedrivePolicy", "deadLetterTargetArn"))
                .flatMap(address -> Arn.parse(Value.text(address)).stream())
                .filter(arn -> arn.service().equals("sqs"));
    }

    private Value entry(Key key, Value settings, List<Part> own) {
        Map<String, Object> keys = new LinkedHashMap<>(Map.of("name", key.name()));
        keys.putAll(Value.members(settings));
        List<Value> children = new ArrayList<>();
        for (Part part : own.subList(1, own.size())) { // the settings are the first part's
            Location at = part.source().location();
            switch (part) {
                case Part.Declared _ ->
                    findings.error(at, "the name " + key.name() + " is already used at " + settings.location());
                case Part.Child child -> children.add(child.entry());
                case Part.Policy policy -> {
                    if (policy.document() != null && keys.put("Policy", policy.document()) != null) {
                        findings.warn(
                                at, part.source().id() + " replaces another policy. On AWS, only one of them applies");
                    }
                }
                case Part.Needed _, Part.Consumed _ -> {}
            }
        }
        if (!children.isEmpty()) {
            keys.put(key.kind() == Kind.TOPIC ? "subscriptions" : "triggers", children);
        }
        return Value.of(settings.location(), keys);
    }
}
