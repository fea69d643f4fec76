package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The queue file that a conversion is writing. All maps are by physical name. */
final class Draft {

    /** An entry in the queue file, with its subscriptions or triggers. */
    record Declaration(Location location, Map<String, Object> keys, List<Value> children) {
        Declaration(Location location, Map<String, Object> keys) {
            this(location, keys, new ArrayList<>());
        }
    }

    /** A function, and the template that declares it. */
    record Function(Template template, Resource resource) {}

    final Map<String, Declaration> queues = new LinkedHashMap<>();

    /** The queues that the templates use but do not declare. */
    final Map<String, Declaration> externalQueues = new LinkedHashMap<>();

    final Map<String, Declaration> topics = new LinkedHashMap<>();
    final Map<String, Function> functions = new HashMap<>();

    /** The functions that a queue or topic invokes. Others would only slow down the creation of an account. */
    final Map<String, Declaration> consumers = new LinkedHashMap<>();

    /** The queues and topics for which a template has a policy, even one that was skipped. */
    final Set<Declaration> policyTargets = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Why a trigger was not created, by its function's name. */
    final Map<String, String> skippedTriggers = new HashMap<>();

    final List<TemplateResource> queuesAndTopics = new ArrayList<>();

    /** A declared or external queue; null if there is none. */
    @Nullable
    Declaration queue(String name) {
        return queues.getOrDefault(name, externalQueues.get(name));
    }

    /** The topics that send to a queue, because it is a subscription's endpoint or dead-letter queue. */
    Map<String, Set<String>> topicsByQueue() {
        Map<String, Set<String>> found = new HashMap<>();
        topics.forEach((name, topic) -> topic.children.stream()
                .flatMap(each -> Stream.of(each.at("Endpoint"), each.at("RedrivePolicy", "deadLetterTargetArn")))
                .flatMap(address -> Arn.parse(Value.text(address)).stream())
                .filter(arn -> arn.service().equals("sqs"))
                .forEach(arn -> found.computeIfAbsent(arn.resource(), first -> new TreeSet<>())
                        .add(name)));
        return found;
    }

    Value toQueueFile(Location file) {
        return Value.of(
                file,
                Map.of(
                        "sqs", Map.of("queues", values(queues, ""), "externalQueues", values(externalQueues, "")),
                        "sns", Map.of("topics", values(topics, "subscriptions")),
                        "lambda", Map.of("functions", values(consumers, "triggers"))));
    }

    private static List<Value> values(Map<String, Declaration> declarations, String childrenKey) {
        List<Value> values = new ArrayList<>();
        declarations.forEach((name, declaration) -> {
            Map<String, Object> keys = new LinkedHashMap<>(Map.of("name", name));
            keys.putAll(declaration.keys);
            if (!declaration.children.isEmpty()) {
                keys.put(childrenKey, declaration.children);
            }
            values.add(Value.of(declaration.location, keys));
        });
        return values;
    }

    /** Says what the file has, such as {@code 2 queues, 1 topic}. */
    String contents() {
        List<String> created = Stream.of(
                        count(queues.size() + externalQueues.size(), "queue"),
                        count(topics.size(), "topic"),
                        count(children(topics.values()), "subscription"),
                        count(consumers.size(), "function"),
                        count(children(consumers.values()), "trigger"))
                .filter(text -> !text.startsWith("0 "))
                .toList();
        return created.isEmpty() ? "no queues or topics" : String.join(", ", created);
    }

    private static int children(Collection<Declaration> declarations) {
        return declarations.stream().mapToInt(each -> each.children.size()).sum();
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
