package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.api.aws.cloudformation.Part.Needed;
import dev.polyqueue.api.aws.cloudformation.Part.Policy;
import dev.polyqueue.api.aws.cloudformation.Part.Subscription;
import dev.polyqueue.api.aws.cloudformation.Part.Trigger;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins parts into a queue file. */
record QueueFileWriter(List<Part> parts, Translation translation, Findings findings) {

    private static final int DEFAULT_VISIBILITY_SECONDS = 30;

    Value write(Location file) {
        Map<Key, Value> declared = declared();
        Map<Key, Value> needed = needed(declared.keySet());
        Map<Key, List<Part>> byKey = parts.stream().collect(Collectors.groupingBy(Part::key));
        List<Value> topics = entries(Kind.TOPIC, declared, byKey);
        topics.addAll(entries(Kind.TOPIC, needed, byKey));
        Object sqs = Map.of(
                "queues", entries(Kind.QUEUE, declared, byKey), "externalQueues", entries(Kind.QUEUE, needed, byKey));
        Object lambda = Map.of("functions", entries(Kind.FUNCTION, needed, byKey));
        Value all = Value.of(file, Map.of("sqs", sqs, "sns", Map.of("topics", topics), "lambda", lambda));
        return translation.ofQueueFile(all);
    }

    private Map<Key, Value> declared() {
        Map<Key, Value> declared = new LinkedHashMap<>();
        Part.only(Part.Declared.class, parts).forEach(each -> {
            Value first = declared.putIfAbsent(each.key(), each.settings());
            if (first != null) {
                String text = "the name " + each.key().name() + " is already used at " + first.location();
                findings.error(each.source().location(), text);
            }
        });
        return declared;
    }

    /** What is used but not declared. Such a queue is assumed to suit its triggers and to allow its topics. */
    private Map<Key, Value> needed(Set<Key> declared) {
        Map<Key, Value> needed = new LinkedHashMap<>();
        for (Needed each : Part.only(Needed.class, parts).toList()) {
            boolean isNew = !declared.contains(each.key()) && needed.putIfAbsent(each.key(), each.settings()) == null;
            if (isNew && !each.warning().isEmpty()) {
                findings.warn(each.settings().location(), each.warning());
            }
        }
        // Lambda refuses a queue whose visibility timeout is shorter than the function's timeout
        Map<Key, Integer> timeouts = Part.only(Trigger.class, parts)
                .filter(trigger -> trigger.timeoutSeconds() > DEFAULT_VISIBILITY_SECONDS)
                .collect(Collectors.toMap(Trigger::queue, Trigger::timeoutSeconds, Math::max));
        Map<Key, Set<String>> topics = topicsByQueue();
        Part.only(Policy.class, parts).forEach(policy -> topics.remove(policy.key())); // even one that was skipped
        needed.replaceAll((key, defaults) -> {
            Map<String, Object> keys = new LinkedHashMap<>(Value.members(defaults));
            if (timeouts.containsKey(key)) {
                keys.put("VisibilityTimeout", timeouts.get(key));
            }
            if (topics.containsKey(key)) {
                List<String> arns = topics.get(key).stream()
                        .map(topic -> translation.arn("sns", topic))
                        .toList();
                keys.put("Policy", SamTransform.policy(arns, translation.arn("sqs", key.name())));
            }
            return Value.of(defaults.location(), keys);
        });
        return needed;
    }

    /** The topics that send to a queue, because it is a subscription's endpoint or dead-letter queue. */
    private Map<Key, Set<String>> topicsByQueue() {
        Map<Key, Set<String>> found = new HashMap<>();
        for (Subscription each : Part.only(Subscription.class, parts).toList()) {
            Stream.of(each.entry().at("Endpoint"), each.entry().at("RedrivePolicy", "deadLetterTargetArn"))
                    .flatMap(address -> Arn.parse(Value.text(address)).stream())
                    .filter(arn -> arn.service().equals("sqs"))
                    .map(arn -> found.computeIfAbsent(new Key(Kind.QUEUE, arn.resource()), first -> new TreeSet<>()))
                    .forEach(topics -> topics.add(each.key().name()));
        }
        return found;
    }

    private List<Value> entries(Kind kind, Map<Key, Value> settings, Map<Key, List<Part>> byKey) {
        return settings.entrySet().stream()
                .filter(each -> each.getKey().kind() == kind)
                .map(each -> entry(each.getKey(), each.getValue(), byKey.getOrDefault(each.getKey(), List.of())))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private Value entry(Key key, Value settings, List<Part> ownParts) {
        Map<String, Object> keys = new LinkedHashMap<>(Map.of("name", key.name()));
        keys.putAll(Value.members(settings));
        List<Value> children = new ArrayList<>();
        for (Part part : ownParts) {
            if (part instanceof Subscription subscription) {
                children.add(subscription.entry());
            } else if (part instanceof Trigger trigger) {
                children.add(trigger.entry());
            } else if (part instanceof Policy policy
                    && policy.document() != null
                    && keys.put("Policy", policy.document()) != null) {
                String text = part.source().id() + " replaces another policy. On AWS, only one of them applies";
                findings.warn(part.source().location(), text);
            }
        }
        if (!children.isEmpty()) {
            keys.put(key.kind() == Kind.TOPIC ? "subscriptions" : "triggers", children);
        }
        return Value.of(settings.location(), keys);
    }
}
