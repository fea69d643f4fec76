package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.policy.Policy;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a queue, in the order of the table in contract section 3.1. A queue always has the attributes with
 * a default value; the others are shown only while they are set.
 */
public enum QueueAttribute {
    DELAY_SECONDS("DelaySeconds", Storage.SETTINGS, Rule.seconds(0, 900), "0"),
    MAXIMUM_MESSAGE_SIZE(
            "MaximumMessageSize", Storage.SETTINGS, Rule.number("a whole number", 1024, 1_048_576), "1048576"),
    MESSAGE_RETENTION_PERIOD("MessageRetentionPeriod", Storage.SETTINGS, Rule.seconds(60, 1_209_600), "345600"),
    RECEIVE_MESSAGE_WAIT_TIME_SECONDS("ReceiveMessageWaitTimeSeconds", Storage.SETTINGS, Rule.seconds(0, 20), "0"),
    VISIBILITY_TIMEOUT("VisibilityTimeout", Storage.SETTINGS, Rule.seconds(0, 43_200), "30"),
    POLICY("Policy", Storage.ATTRIBUTES, Rule.unchanged(Policy::check), null),
    REDRIVE_POLICY(
            "RedrivePolicy",
            Storage.SETTINGS,
            new Rule(
                    "",
                    value -> value.isEmpty() ? "" : RedrivePolicy.parse(value).text()),
            null),
    REDRIVE_ALLOW_POLICY("RedriveAllowPolicy", Storage.ATTRIBUTES, Rule.unchanged(RedriveAllowPolicy::parse), null),
    KMS_MASTER_KEY_ID(
            "KmsMasterKeyId",
            Storage.ATTRIBUTES,
            new Rule("", value -> value.length() <= Limits.MAX_ARN_CHARS ? value : null),
            null),
    KMS_DATA_KEY_REUSE_PERIOD_SECONDS(
            "KmsDataKeyReusePeriodSeconds", Storage.ATTRIBUTES, Rule.seconds(60, 86_400), null),
    SQS_MANAGED_SSE_ENABLED("SqsManagedSseEnabled", Storage.ATTRIBUTES, Rule.flag(), "true"),

    FIFO_QUEUE("FifoQueue", Storage.KIND, Rule.flag(), null),
    CONTENT_BASED_DEDUPLICATION("ContentBasedDeduplication", Storage.ATTRIBUTES, Rule.flag(), "false"),
    /** The engine's settings keep the value that the queue was created with (contract section 5.10). */
    DEDUPLICATION_SCOPE("DeduplicationScope", Storage.ATTRIBUTES, Rule.oneOf("queue", "messageGroup"), "queue"),
    FIFO_THROUGHPUT_LIMIT(
            "FifoThroughputLimit", Storage.ATTRIBUTES, Rule.oneOf("perQueue", "perMessageGroupId"), "perQueue"),

    // set by the service only
    QUEUE_ARN("QueueArn"),
    CREATED_TIMESTAMP("CreatedTimestamp"),
    LAST_MODIFIED_TIMESTAMP("LastModifiedTimestamp"),
    APPROXIMATE_NUMBER_OF_MESSAGES("ApproximateNumberOfMessages"),
    APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE("ApproximateNumberOfMessagesNotVisible"),
    APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED("ApproximateNumberOfMessagesDelayed");

    /** Where a queue keeps an attribute's value. */
    enum Storage {
        /** In the queue's attribute map, under its wire name. This needs no further code. */
        ATTRIBUTES,
        /** In the settings that the engine acts on. {@link QueueAttributes} converts it in both directions. */
        SETTINGS,
        /** As the queue's kind, which never changes. */
        KIND,
        /** Nowhere: it is read-only, and {@link SqsQueueService} computes it. */
        COMPUTED
    }

    private static final Map<String, QueueAttribute> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toMap(QueueAttribute::wireName, Function.identity()));

    private final String wireName;
    private final Storage storage;
    private final @Nullable Rule rule;
    private final @Nullable String defaultValue;

    /** A read-only attribute. */
    QueueAttribute(String wireName) {
        this(wireName, Storage.COMPUTED, null, null);
    }

    QueueAttribute(String wireName, Storage storage, @Nullable Rule rule, @Nullable String defaultValue) {
        this.wireName = wireName;
        this.storage = storage;
        this.rule = rule;
        this.defaultValue = defaultValue;
    }

    public static @Nullable QueueAttribute named(String wireName) {
        return BY_NAME.get(wireName);
    }

    /** The attributes with the given names, which may include {@code All}. */
    static Set<QueueAttribute> named(List<String> names) {
        Set<QueueAttribute> named = EnumSet.noneOf(QueueAttribute.class);
        for (String name : names) {
            QueueAttribute attribute = named(name);
            if (attribute != null) {
                named.add(attribute);
            } else if (name.equals("All")) {
                named.addAll(EnumSet.allOf(QueueAttribute.class));
            } else {
                throw SqsError.UNKNOWN_ATTRIBUTE.exception(name);
            }
        }
        return named;
    }

    /** Whether any of the names asks for a message count. Ignores unknown names. */
    static boolean includeCounter(List<String> names) {
        return names.contains("All")
                || Arrays.stream(values()).anyMatch(each -> each.isCounter() && names.contains(each.wireName()));
    }

    /** The names of the attributes that clients can set. */
    public static List<String> settable() {
        return Arrays.stream(values())
                .filter(attribute -> attribute.rule != null)
                .map(QueueAttribute::wireName)
                .toList();
    }

    public String wireName() {
        return wireName;
    }

    /** The attributes that are kept in the given place. */
    static List<QueueAttribute> storedIn(Storage storage) {
        return Arrays.stream(values())
                .filter(attribute -> attribute.storage == storage)
                .toList();
    }

    /** The default value, or null if there is none. */
    @Nullable
    String defaultValue() {
        return defaultValue;
    }

    /** Describes the valid values for error messages; empty if there is no short description. */
    public String range() {
        return rule == null ? "" : rule.range;
    }

    /** The largest value; 0 if clients cannot set the attribute to a number. */
    public int max() {
        return rule == null ? 0 : rule.max;
    }

    /**
     * Converts a value to the form in which it is stored and compared; empty to remove the attribute.
     *
     * @throws AwsException if the value is not valid, or if only the service sets the attribute
     */
    String canonical(String value) {
        if (rule == null) {
            throw SqsError.UNKNOWN_ATTRIBUTE.exception(wireName);
        }
        String canonical = rule.canonical.apply(value);
        if (canonical == null) {
            throw SqsError.ATTRIBUTE_VALUE.exception(wireName);
        }
        return canonical;
    }

    /** Whether only FIFO queues have the attribute. */
    public boolean fifoOnly() {
        return switch (this) {
            case FIFO_QUEUE, CONTENT_BASED_DEDUPLICATION, DEDUPLICATION_SCOPE, FIFO_THROUGHPUT_LIMIT -> true;
            default -> false;
        };
    }

    /** Whether the attribute is a message count. */
    boolean isCounter() {
        return switch (this) {
            case APPROXIMATE_NUMBER_OF_MESSAGES,
                    APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE,
                    APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED -> true;
            default -> false;
        };
    }

    /**
     * The rule for the values of an attribute.
     *
     * @param range describes the valid values for error messages; empty if there is no short description
     * @param max the largest value; 0 if the values are not numbers
     * @param canonical converts a value to its stored form; returns null if the value is not valid
     */
    private record Rule(String range, int max, Function<String, @Nullable String> canonical) {

        Rule(String range, Function<String, @Nullable String> canonical) {
            this(range, 0, canonical);
        }

        /** Keeps a value byte for byte, because Terraform waits until it reads back exactly what it wrote. */
        static Rule unchanged(Consumer<String> check) {
            return new Rule("", value -> {
                if (!value.isEmpty()) {
                    check.accept(value);
                }
                return value;
            });
        }

        static Rule flag() {
            return new Rule("true or false", value -> {
                String lower = value.toLowerCase(Locale.ROOT);
                return lower.equals("true") || lower.equals("false") ? lower : null;
            });
        }

        static Rule oneOf(String... choices) {
            return new Rule(
                    String.join(" or ", choices), value -> List.of(choices).contains(value) ? value : null);
        }

        static Rule seconds(int min, int max) {
            return number("a whole number of seconds", min, max);
        }

        /** A whole number without leading zeros or a plus sign. */
        static Rule number(String kind, int min, int max) {
            return new Rule(kind + " from " + min + " to " + max, max, value -> {
                try {
                    int number = Integer.parseInt(value);
                    return number >= min
                                    && number <= max
                                    && Integer.toString(number).equals(value)
                            ? value
                            : null;
                } catch (NumberFormatException _) {
                    return null;
                }
            });
        }
    }
}
