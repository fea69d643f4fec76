package dev.polyqueue.api.aws.sqs.queue;

import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.DEDUPLICATION_SCOPE;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.DELAY_SECONDS;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.FIFO_QUEUE;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.FIFO_THROUGHPUT_LIMIT;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.KMS_DATA_KEY_REUSE_PERIOD_SECONDS;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.KMS_MASTER_KEY_ID;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.MAXIMUM_MESSAGE_SIZE;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.MESSAGE_RETENTION_PERIOD;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.POLICY;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.RECEIVE_MESSAGE_WAIT_TIME_SECONDS;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.REDRIVE_ALLOW_POLICY;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.REDRIVE_POLICY;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.SQS_MANAGED_SSE_ENABLED;
import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.VISIBILITY_TIMEOUT;

import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute.Storage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a queue's attributes in the API and its definition in the engine, and checks changes. Attributes
 * that the engine acts on become settings; the others are stored under their own names.
 */
public final class QueueAttributes {

    private static final String MESSAGE_GROUP_SCOPE = "messageGroup";
    public static final String DEFAULT_KEY_REUSE_SECONDS = "300";

    private QueueAttributes() {}

    /**
     * Checks each attribute in a request (contract section 3.3), and that they do not conflict. Returns them in their
     * stored form; an empty value removes an attribute. {@link #apply} checks the rules that involve the queue's other
     * attributes.
     */
    public static Map<QueueAttribute, String> check(Map<String, String> sent, QueueKind kind) {
        Map<QueueAttribute, String> checked = new EnumMap<>(QueueAttribute.class);
        sent.forEach((name, value) -> {
            QueueAttribute attribute = QueueAttribute.named(name);
            if (attribute == null) {
                throw SqsError.UNKNOWN_ATTRIBUTE.exception(name);
            }
            if (kind == QueueKind.STANDARD && attribute.fifoOnly()) {
                throw attribute == DEDUPLICATION_SCOPE || attribute == FIFO_THROUGHPUT_LIMIT
                        ? SqsError.ONLY_ON_FIFO.exception(name)
                        : SqsError.UNKNOWN_ATTRIBUTE.exception(name);
            }
            checked.put(attribute, attribute.canonical(value));
        });
        if ("false".equals(checked.get(FIFO_QUEUE))) {
            throw SqsError.QUEUE_TYPE_FIXED.exception();
        }
        checkTogether(checked);
        return checked;
    }

    /** Refuses values that conflict within one request. */
    public static void checkTogether(Map<QueueAttribute, String> checked) {
        if (isSet(checked.get(KMS_MASTER_KEY_ID)) && "true".equals(checked.get(SQS_MANAGED_SSE_ENABLED))) {
            throw SqsError.TWO_ENCRYPTIONS.exception();
        }
    }

    /** The settable attributes of a queue with their values, which excludes timestamps, counters and the ARN. */
    public static Map<QueueAttribute, String> of(Queue queue) {
        return of(queue, queue.definition());
    }

    /** The attributes that a new queue needs in order to equal this one. */
    public static Map<QueueAttribute, String> withoutDefaults(Queue queue) {
        Map<QueueAttribute, String> values = of(queue);
        values.entrySet()
                .removeIf(entry -> entry.getValue().equals(entry.getKey().defaultValue()));
        values.remove(KMS_DATA_KEY_REUSE_PERIOD_SECONDS, DEFAULT_KEY_REUSE_SECONDS);
        if (values.containsKey(KMS_MASTER_KEY_ID)) {
            values.remove(SQS_MANAGED_SSE_ENABLED); // the key turns it off
        }
        return values;
    }

    private static Map<QueueAttribute, String> of(Queue queue, QueueDefinition definition) {
        QueueSettings settings = definition.settings();
        Map<QueueAttribute, String> values = new EnumMap<>(QueueAttribute.class);
        values.put(DELAY_SECONDS, seconds(settings.delay()));
        values.put(MAXIMUM_MESSAGE_SIZE, Integer.toString(settings.maximumMessageSize()));
        values.put(MESSAGE_RETENTION_PERIOD, seconds(settings.retention()));
        values.put(RECEIVE_MESSAGE_WAIT_TIME_SECONDS, seconds(settings.receiveWait()));
        values.put(VISIBILITY_TIMEOUT, seconds(settings.visibilityTimeout()));
        Redrive redrive = settings.redrive();
        if (redrive != null) {
            values.put(REDRIVE_POLICY, RedrivePolicy.of(queue.key(), redrive).text());
        }
        if (queue.isFifo()) {
            values.put(FIFO_QUEUE, "true");
        }
        for (QueueAttribute attribute : QueueAttribute.storedIn(Storage.ATTRIBUTES)) {
            String value = definition.attributes().getOrDefault(attribute.wireName(), attribute.defaultValue());
            if (value != null && (queue.isFifo() || !attribute.fifoOnly())) {
                values.put(attribute, value);
            }
        }
        return values;
    }

    /** The requested attributes whose values differ from the queue's (contract section 3.2). */
    public static Stream<QueueAttribute> differences(Map<QueueAttribute, String> wanted, Queue queue) {
        Map<QueueAttribute, String> present = of(queue);
        present.putIfAbsent(KMS_DATA_KEY_REUSE_PERIOD_SECONDS, DEFAULT_KEY_REUSE_SECONDS);
        return wanted.entrySet().stream()
                .filter(entry -> !same(entry.getKey(), entry.getValue(), present.getOrDefault(entry.getKey(), "")))
                .map(Map.Entry::getKey);
    }

    /** Compares policies as JSON, so that formatting does not matter. */
    private static boolean same(QueueAttribute attribute, String one, String other) {
        return one.equals(other)
                || (attribute == POLICY || attribute == REDRIVE_ALLOW_POLICY)
                        && !one.isEmpty()
                        && !other.isEmpty()
                        && Objects.equals(Json.read(one), Json.read(other));
    }

    /** The definition of a new queue: the given attributes, and the defaults for all others. */
    public static QueueDefinition newQueue(
            QueueKind kind, Map<QueueAttribute, String> checked, Map<String, String> tags) {
        return definition(ofNewQueue(kind, checked), tags);
    }

    /** The attributes of a new queue: the given ones, and the defaults for all others. */
    public static Map<QueueAttribute, String> ofNewQueue(QueueKind kind, Map<QueueAttribute, String> checked) {
        Map<QueueAttribute, String> defaults = new EnumMap<>(QueueAttribute.class);
        for (QueueAttribute attribute : QueueAttribute.values()) {
            String value = attribute.defaultValue();
            if (value != null && (kind == QueueKind.FIFO || !attribute.fifoOnly())) {
                defaults.put(attribute, value);
            }
        }
        return apply(defaults, checked);
    }

    /**
     * Applies checked changes to the definition of a queue, and checks rules that involve several attributes. A new
     * deduplication scope is shown, but the one that the queue was created with stays in effect.
     */
    public static QueueDefinition changed(
            Queue queue, QueueDefinition definition, Map<QueueAttribute, String> changes) {
        QueueDefinition changed = definition(apply(of(queue, definition), changes), definition.tags())
                .withArchive(definition.archive());
        if (!changes.containsKey(REDRIVE_POLICY)) {
            changed = changed.withAttributes(OwnerResolver.keep(definition.attributes(), changed.attributes()));
        }
        DeduplicationScope inEffect = definition.settings().deduplicationScope();
        return Forwarding.changed(
                changed.withSettings(
                        changed.settings().withDeduplication(inEffect, QueueSettings.DEFAULT_DEDUPLICATION_WINDOW)),
                Forwarding.of(definition));
    }

    /** Applies checked changes, and checks rules that involve several attributes (contract sections 3.1, 3.3). */
    private static Map<QueueAttribute, String> apply(
            Map<QueueAttribute, String> values, Map<QueueAttribute, String> changes) {
        Map<QueueAttribute, String> changed = new EnumMap<>(values);
        changed.putAll(changes);
        applyEncryption(changed, changes);
        changed.values().removeIf(String::isEmpty);
        if ("perMessageGroupId".equals(changed.get(FIFO_THROUGHPUT_LIMIT))
                && !MESSAGE_GROUP_SCOPE.equals(changed.get(DEDUPLICATION_SCOPE))) {
            throw SqsError.THROUGHPUT_NEEDS_GROUP_SCOPE.exception();
        }
        return changed;
    }

    /**
     * One kind of encryption disables the other, and the default reuse period is shown only if there is a key to reuse
     * (contract section 3.1). Nothing is encrypted.
     */
    private static void applyEncryption(Map<QueueAttribute, String> values, Map<QueueAttribute, String> changes) {
        if (isSet(changes.get(KMS_MASTER_KEY_ID))) {
            values.put(SQS_MANAGED_SSE_ENABLED, "false");
        } else if ("true".equals(changes.get(SQS_MANAGED_SSE_ENABLED))) {
            values.put(KMS_MASTER_KEY_ID, "");
        }
        if (isSet(values.get(KMS_MASTER_KEY_ID))) {
            values.putIfAbsent(KMS_DATA_KEY_REUSE_PERIOD_SECONDS, DEFAULT_KEY_REUSE_SECONDS);
        } else {
            values.remove(KMS_DATA_KEY_REUSE_PERIOD_SECONDS, DEFAULT_KEY_REUSE_SECONDS);
        }
    }

    private static boolean isSet(@Nullable String value) {
        return value != null && !value.isEmpty();
    }

    private static QueueDefinition definition(Map<QueueAttribute, String> values, Map<String, String> tags) {
        Map<String, String> attributes = new HashMap<>();
        for (QueueAttribute attribute : QueueAttribute.storedIn(Storage.ATTRIBUTES)) {
            String value = values.get(attribute);
            if (value != null) {
                attributes.put(attribute.wireName(), value);
            }
        }
        return new QueueDefinition(settings(values), attributes, tags);
    }

    private static QueueSettings settings(Map<QueueAttribute, String> values) {
        String redrivePolicy = values.get(REDRIVE_POLICY);
        return new QueueSettings(
                duration(values, DELAY_SECONDS),
                duration(values, VISIBILITY_TIMEOUT),
                duration(values, MESSAGE_RETENTION_PERIOD),
                duration(values, RECEIVE_MESSAGE_WAIT_TIME_SECONDS),
                number(values, MAXIMUM_MESSAGE_SIZE),
                redrivePolicy == null
                        ? null
                        : RedrivePolicy.parse(redrivePolicy).redrive(),
                MESSAGE_GROUP_SCOPE.equals(values.get(DEDUPLICATION_SCOPE))
                        ? DeduplicationScope.MESSAGE_GROUP
                        : DeduplicationScope.QUEUE,
                QueueSettings.DEFAULT_DEDUPLICATION_WINDOW,
                Bucketing.RECEIVE_STATE);
    }

    private static Duration duration(Map<QueueAttribute, String> values, QueueAttribute attribute) {
        return Duration.ofSeconds(number(values, attribute));
    }

    private static int number(Map<QueueAttribute, String> values, QueueAttribute attribute) {
        return Integer.parseInt(Objects.requireNonNull(values.get(attribute), attribute::wireName));
    }

    private static String seconds(Duration duration) {
        return Long.toString(duration.toSeconds());
    }
}
