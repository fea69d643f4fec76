package dev.polyqueue.api.aws.sqs.elasticmq;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.api.aws.sqs.queue.QueueTemplate;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the section {@code queues} to a queue file. References between queues that SQS does not allow are left out.
 */
final class QueuesSection {

    private record Declaration(String name, QueueKind kind, Config config, QueueTemplate template) {}

    private final Config section;
    private final Findings findings;
    private final Map<String, Declaration> declared = new LinkedHashMap<>();

    /** The queues that each queue passes messages to. */
    private final Map<String, List<String>> references = new HashMap<>();

    private final Map<String, Value> converted = new LinkedHashMap<>();

    QueuesSection(Config section, Findings findings) {
        this.section = section;
        this.findings = findings;
    }

    Value toQueueFile() {
        section.root().entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<String, ConfigValue> queue) -> location(queue.getValue()))
                        .thenComparing(Map.Entry::getKey))
                .map(queue -> findings.check(() -> read(queue.getKey())))
                .forEach(this::declare);
        declared.values().forEach(this::convert);
        Location file = findings.location(null);
        Value queues = new Value.Items(file, List.copyOf(converted.values()));
        return Value.of(file, Map.of("sqs", Map.of("queues", queues)));
    }

    private Declaration read(String key) {
        Config config = section.getConfig(ConfigUtil.joinPath(key));
        QueueSection queue = new QueueSection(config, findings);
        QueueKind kind = queue.isFifo() ? QueueKind.FIFO : QueueNames.kindOf(key);
        if (kind == QueueKind.FIFO && !queue.isFifo()) { // older versions of ElasticMQ accept this
            findings.warn(config.root(), key + " does not set fifo = true, but its name makes it a FIFO queue");
        }
        String name = QueueNames.withSuffixOf(kind, key);
        if (!name.matches("[A-Za-z0-9_-]+(\\.fifo)?")) {
            throw new ConfigException.BadValue(
                    config.origin(), key, "a name can contain only letters, digits, hyphens and underscores");
        }
        return new Declaration(name, kind, config, queue.template());
    }

    private void declare(@Nullable Declaration queue) {
        if (queue == null) {
            return;
        }
        if (!QueueNames.isValid(queue.name(), queue.kind())) { // ElasticMQ allows it with relaxed limits
            findings.warn(queue.config().root(), queue.name() + " is ignored: its name is longer than 80 characters");
        } else if (declared.putIfAbsent(queue.name(), queue) != null) {
            findings.warn(queue.config().root(), queue.name() + " is declared twice; using the first declaration");
        }
    }

    private void convert(Declaration queue) {
        QueueTemplate template = queue.template();
        Map<String, Object> entries = basics(queue.name(), queue.kind());
        template.attributesFor(queue.kind()).forEach((attribute, value) -> entries.put(attribute.wireName(), value));
        if (queue.kind() == QueueKind.STANDARD
                && "true".equals(template.attributes().get(QueueAttribute.CONTENT_BASED_DEDUPLICATION))) {
            warn(queue, QueueSection.CONTENT_BASED, "has no effect because " + queue.name() + " is not a FIFO queue");
        }
        entries.put("tags", template.tags());
        QueueTemplate.DeadLetters deadLetters = template.deadLetters();
        String target = deadLetters == null ? null : reference(queue, QueueSection.DEAD_LETTERS, deadLetters.queue());
        if (deadLetters != null && target != null) {
            entries.put("deadLetterQueue", Map.of("name", target, "maxReceiveCount", deadLetters.maxReceiveCount()));
        }
        template.destinations().forEach((forwarding, written) -> {
            String destination = written.isEmpty() ? written : reference(queue, forwarding.key(), written);
            if (destination != null) {
                entries.put(forwarding.key(), destination);
            }
        });
        converted.put(queue.name(), Value.of(location(queue.config().root()), entries));
    }

    private static Map<String, Object> basics(String name, QueueKind kind) {
        return new LinkedHashMap<>(Map.of("name", name, QueueAttribute.FIFO_QUEUE.wireName(), kind == QueueKind.FIFO));
    }

    /**
     * Returns the name of the queue that a key refers to, or null if the key is left out. Declares a missing
     * dead-letter queue.
     */
    private @Nullable String reference(Declaration source, String key, String written) {
        String ofSameKind = QueueNames.withSuffixOf(source.kind(), written);
        String name = List.of(ofSameKind, written, written + QueueNames.FIFO_SUFFIX).stream()
                .filter(declared::containsKey)
                .findFirst()
                .orElse(ofSameKind);
        String whyNotAllowed = whyNotAllowed(source, key, name);
        if (whyNotAllowed != null) {
            warn(source, key, "is ignored, so messages stay in " + source.name() + ": " + whyNotAllowed);
            return null;
        }
        references.computeIfAbsent(source.name(), _ -> new ArrayList<>()).add(name);
        if (!declared.containsKey(name)) {
            warn(source, key, "refers to " + name + ", which is not declared; creating it with default settings");
            converted.putIfAbsent(name, Value.of(location(source.config().getValue(key)), basics(name, source.kind())));
        }
        return name;
    }

    private @Nullable String whyNotAllowed(Declaration source, String key, String target) {
        if (QueueNames.kindOf(target) != source.kind()) {
            return "it and " + target + " must both be FIFO queues, or both standard queues";
        }
        if (!QueueNames.isValid(target, source.kind())) {
            return "\"" + target + "\" is not a valid queue name";
        }
        if (!declared.containsKey(target) && !key.equals(QueueSection.DEAD_LETTERS)) {
            return target + " is not declared";
        }
        return leadsTo(target, source.name(), new HashSet<>()) ? "they would loop back from " + target : null;
    }

    private boolean leadsTo(String from, String to, Set<String> visited) {
        return from.equals(to)
                || visited.add(from)
                        && references.getOrDefault(from, List.of()).stream()
                                .anyMatch(next -> leadsTo(next, to, visited));
    }

    private void warn(Declaration queue, String key, String text) {
        findings.warn(queue.config().getValue(key), key + " " + text);
    }

    private Location location(ConfigValue value) {
        return findings.location(value.origin());
    }
}
