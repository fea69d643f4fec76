package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.DeclaredPolicies;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.policy.InvalidPolicyException;
import dev.polyqueue.api.aws.sqs.provisioning.DeclaredQueue.Destination;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.api.aws.sqs.queue.RedrivePolicy;
import dev.polyqueue.api.aws.sqs.queue.Tags;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ArchivePeriod;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the declaration of a queue, from a queue file or a console request. */
final class QueueReader {

    static final String NAME = "name";
    static final String TAGS = "tags";

    /** Names the dead-letter queue: an alternative to {@code RedrivePolicy} that needs no ARN. */
    static final String DEAD_LETTER_QUEUE = "deadLetterQueue";

    static final String MAX_RECEIVE_COUNT = "maxReceiveCount";
    private static final String REDRIVE_POLICY = QueueAttribute.REDRIVE_POLICY.wireName();
    static final String FIFO_QUEUE = QueueAttribute.FIFO_QUEUE.wireName();
    private static final List<String> KEYS = Stream.of(
                    Stream.of(NAME, Placement.ACCOUNT, Placement.REGION),
                    QueueAttribute.settable().stream(),
                    Stream.of(DEAD_LETTER_QUEUE),
                    Stream.of(Forwarding.values()).map(Forwarding::key),
                    Stream.of(ArchivePeriod.KEY, TAGS))
            .flatMap(keys -> keys)
            .toList();

    private final Section section;
    private final Problems problems;
    private final QueueKind kind;
    private final Placement placement;
    private final QueueKey key;

    private QueueReader(Section section, QueueKey key, QueueKind kind, Placement placement, Problems problems) {
        this.section = section;
        this.key = key;
        this.kind = kind;
        this.placement = placement;
        this.problems = problems;
    }

    /** Reads a complete queue. Returns null if it has no valid name, or if its account is skipped. */
    static @Nullable DeclaredQueue read(Value value, AwsSettings settings, AccountMapping accounts, Problems problems) {
        Section section = section(value, problems);
        String givenName = section.requiredText(NAME);
        String name = Objects.requireNonNullElse(givenName, ""); // to report other mistakes too
        QueueKind kind = kind(section.value(FIFO_QUEUE), name);
        Placement placement = Placement.read(section, settings, accounts);
        QueueKey key = new QueueKey(Provider.AWS, placement.account(), placement.region(), name);
        QueueReader reader = new QueueReader(section, key, kind, placement, problems);
        boolean hasValidName = givenName != null && reader.isValidName(givenName);
        DeclaredQueue queue = reader.readAttributes();
        problems.check(
                queue.location(),
                AwsException.class,
                () -> { // rules that involve several attributes
                    QueueAttributes.checkTogether(queue.attributes());
                    QueueAttributes.newQueue(kind, queue.attributes(), queue.tags());
                });
        return hasValidName && placement.wanted() ? queue : null;
    }

    /**
     * Reads changes to an existing queue. Rules that involve its other attributes are checked when they are applied.
     */
    static DeclaredQueue readChanges(Value value, Queue queue, Problems problems) {
        Placement placement = Placement.of(queue.account(), queue.key().region());
        DeclaredQueue changes = new QueueReader(
                        section(value, problems), queue.key(), queue.kind(), placement, problems)
                .readAttributes();
        problems.check(
                changes.location(), AwsException.class, () -> QueueAttributes.checkTogether(changes.attributes()));
        return changes;
    }

    private static Section section(Value value, Problems problems) {
        return new Section(value, "an SQS queue", KEYS, problems);
    }

    /**
     * Uses the suffix of the queue's name if {@code FifoQueue} is neither true nor false, which is reported elsewhere.
     */
    private static QueueKind kind(@Nullable Value fifoQueue, String name) {
        String fifo = fifoQueue instanceof Value.Scalar scalar ? scalar.text() : "false";
        boolean isFifo = fifo.equalsIgnoreCase("true")
                || !fifo.equalsIgnoreCase("false") && name.endsWith(QueueNames.FIFO_SUFFIX);
        return isFifo ? QueueKind.FIFO : QueueKind.STANDARD;
    }

    private DeclaredQueue readAttributes() {
        Location redriveLocation =
                section.location(section.value(DEAD_LETTER_QUEUE) == null ? REDRIVE_POLICY : DEAD_LETTER_QUEUE);
        return new DeclaredQueue(
                section.location(),
                redriveLocation,
                section.location(QueueAttribute.POLICY.wireName()),
                key,
                kind,
                attributes(),
                destinations(),
                ArchivePeriod.read(section),
                tags());
    }

    private boolean isValidName(String name) {
        String mistake = null;
        if (!StandardCharsets.US_ASCII.newEncoder().canEncode(name)) {
            mistake = "the name \"" + name + "\" must be ASCII, without accents, curly quotes or special spaces";
        } else if (name.endsWith(QueueNames.FIFO_SUFFIX) != (kind == QueueKind.FIFO)) {
            mistake = kind == QueueKind.FIFO
                    ? "a FIFO queue's name must end with .fifo; change it to " + name + QueueNames.FIFO_SUFFIX
                    : "only a FIFO queue's name can end with .fifo; add FifoQueue: true";
        } else {
            try {
                QueueNames.check(name, kind);
            } catch (AwsException _) {
                mistake =
                        "the name \"" + name + "\" must consist of at most 80 letters, digits, hyphens and underscores";
            }
        }
        if (mistake != null) {
            problems.add(section.location(NAME), mistake);
        }
        return mistake == null;
    }

    /** Returns the valid attributes, and adds a problem for each invalid one. */
    private Map<QueueAttribute, String> attributes() {
        Map<QueueAttribute, String> attributes = new EnumMap<>(QueueAttribute.class);
        for (String name : QueueAttribute.settable()) {
            Value value = section.value(name);
            if (value != null && !(name.equals(FIFO_QUEUE) && kind == QueueKind.STANDARD && isFalse(value))) {
                attributes.putAll(check(name, name, value, text(name)));
            }
        }
        Value deadLetterQueue = section.value(DEAD_LETTER_QUEUE);
        if (deadLetterQueue != null) {
            if (section.value(REDRIVE_POLICY) != null) {
                problems.add(
                        deadLetterQueue.location(),
                        "RedrivePolicy and deadLetterQueue set the same thing; remove one of them");
            }
            String policy = redrivePolicy(deadLetterQueue);
            attributes.putAll(check(REDRIVE_POLICY, DEAD_LETTER_QUEUE, deadLetterQueue, policy));
        }
        return attributes;
    }

    private static boolean isFalse(Value value) {
        return value instanceof Value.Scalar scalar && scalar.text().equalsIgnoreCase("false");
    }

    /**
     * An attribute that is JSON in the API can be a mapping in the file. ARNs of the declared account are rewritten to
     * the actual account.
     */
    private @Nullable String text(String name) {
        String text = attribute(name).range().isEmpty()
                ? section.textOrJson(name, DeclaredPolicies::withAccountsAsText)
                : section.text(name);
        return text == null ? null : placement.moveArns(text);
    }

    private static QueueAttribute attribute(String name) {
        return Objects.requireNonNull(QueueAttribute.named(name));
    }

    private @Nullable String redrivePolicy(Value value) {
        if (value.isEmptyText()) {
            return ""; // removes the policy
        }
        Section redrive = new Section(value, DEAD_LETTER_QUEUE, List.of(NAME, MAX_RECEIVE_COUNT), problems);
        String name = redrive.requiredText(NAME);
        String count = redrive.requiredText(MAX_RECEIVE_COUNT);
        return name == null || count == null ? null : RedrivePolicy.unchecked(key.sibling(name), count);
    }

    /**
     * Returns an attribute as it is stored; nothing if it is invalid.
     *
     * @param fileKey the name of the attribute in the file
     */
    private Map<QueueAttribute, String> check(String name, String fileKey, Value value, @Nullable String text) {
        try {
            return text == null ? Map.of() : QueueAttributes.check(Map.of(name, text), kind);
        } catch (InvalidPolicyException wrong) {
            problems.add(location(value, wrong.path()), fileKey + wrong.explanation());
        } catch (AwsException refused) {
            problems.add(
                    value.location(), fileKey + reason(attribute(name), value, String.valueOf(refused.getMessage())));
        }
        return Map.of();
    }

    /**
     * The location of a part of a policy in the file. In a policy written as a string, all parts share one location.
     */
    private static Location location(Value policy, List<String> path) {
        Value value = policy;
        Location location = policy.location();
        for (String step : path) {
            if (value instanceof Value.Items list) {
                value = list.values().get(Integer.parseInt(step));
                location = value.location();
            } else if (value instanceof Value.Entries mapping) {
                Value.Entry entry = mapping.entries().stream()
                        .filter(member -> member.key().equals(step))
                        .findFirst()
                        .orElseThrow();
                value = entry.value();
                location = entry.location();
            }
        }
        return location;
    }

    private String reason(QueueAttribute attribute, Value value, String refusal) {
        if (kind == QueueKind.STANDARD && attribute.fifoOnly() && attribute != QueueAttribute.FIFO_QUEUE) {
            return " is only for FIFO queues; remove it, or add FifoQueue: true";
        }
        return attribute.range().isEmpty()
                ? ": " + refusal.replaceFirst("(?s)^.*?Reason: ", "") // the text before it repeats the value
                : " must be " + attribute.range() + ", not " + value.kind();
    }

    /**
     * Reads {@code copyTo} and {@code moveTo}. Returns the valid destinations, and adds a problem for each invalid one.
     */
    private Map<Forwarding, Destination> destinations() {
        Map<Forwarding, Destination> destinations = new EnumMap<>(Forwarding.class);
        for (Forwarding forwarding : Forwarding.values()) {
            String name = section.text(forwarding.key());
            Location location = section.location(forwarding.key());
            if (name != null && (name.isEmpty() || isValidDestination(forwarding, name, location))) {
                destinations.put(forwarding, new Destination(location, name));
            }
        }
        return destinations;
    }

    private boolean isValidDestination(Forwarding forwarding, String name, Location location) {
        if (name.equals(key.name())) {
            problems.add(location, forwarding.key() + " must be another queue, not " + name + " itself");
            return false;
        }
        if (name.endsWith(QueueNames.FIFO_SUFFIX) != (kind == QueueKind.FIFO)) {
            String rule = kind == QueueKind.FIFO
                    ? " of a FIFO queue must be a FIFO queue, but " + name + " is a standard queue"
                    : " of a standard queue must be a standard queue, but " + name + " is a FIFO queue";
            problems.add(location, forwarding.key() + rule);
            return false;
        }
        return problems.check(location, AwsException.class, () -> QueueNames.check(name, kind)) != null;
    }

    private Map<String, String> tags() {
        Map<String, String> tags = Objects.requireNonNullElse(section.texts(TAGS), Map.of());
        problems.check(section.location(TAGS), AwsException.class, () -> Tags.check(tags, key.name()));
        return tags;
    }
}
