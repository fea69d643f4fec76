package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.InvalidAttributeException;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.Timestamps;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.http.DeliveryPolicy;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.DeduplicationScope;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the attributes of SNS into the definitions of topics, for the API, queue files and the console (contract
 * section 2).
 */
public final class TopicDefinitions {

    static final String BEGINNING_ARCHIVE_TIME = "BeginningArchiveTime";

    /** Stored with the attributes, although the API does not treat it as one. */
    static final String DATA_PROTECTION_POLICY = "DataProtectionPolicy";

    private static final int MAX_NAME_CHARS = 256;
    private static final int MAX_SUBSCRIPTIONS_FOR_LARGE_MESSAGES = 100;

    /** Far longer than the retries of any delivery policy can take (contract section 5.6). */
    private static final Duration RETENTION = Duration.ofDays(1);

    private static final Set<String> JSON_VALUES =
            Set.of(TopicAttributes.POLICY, TopicAttributes.DELIVERY_POLICY, TopicAttributes.ARCHIVE_POLICY);

    private TopicDefinitions() {}

    /** Whether a topic of that kind can have the name. */
    public static boolean isValidName(String name, boolean fifo) {
        return name.length() <= MAX_NAME_CHARS && name.matches(fifo ? "[\\w-]+\\.fifo" : "[\\w-]+");
    }

    /**
     * The definition of a new topic, without tags.
     *
     * @param now the account's time in epoch milliseconds, at which an archive begins
     * @throws InvalidAttributeException if an attribute is invalid
     * @throws AwsException if the name is invalid
     */
    public static TopicDefinition create(String name, Map<String, String> attributes, long now) {
        Map<String, String> others = new LinkedHashMap<>(attributes);
        String kind = others.remove(TopicAttributes.FIFO_TOPIC);
        boolean fifo = kind != null && TopicAttribute.isTrue(TopicAttributes.FIFO_TOPIC, kind);
        if (!isValidName(name, fifo)) {
            throw SnsError.TOPIC_NAME.exception();
        }
        return change(of(fifo ? Map.of(TopicAttributes.FIFO_TOPIC, "true") : Map.of(), Map.of()), others, now);
    }

    /**
     * Sets attributes, as SetTopicAttributes does.
     *
     * @param now as in {@link #create}
     * @throws InvalidAttributeException if one is invalid
     */
    public static TopicDefinition change(TopicDefinition definition, Map<String, String> attributes, long now) {
        Map<String, String> stored = new HashMap<>(definition.attributes());
        boolean fifo = stored.containsKey(TopicAttributes.FIFO_TOPIC);
        attributes.forEach((name, value) -> stored.compute(name, (_, _) -> TopicAttribute.check(name, value, fifo)));
        if (stored.containsKey(TopicAttributes.ARCHIVE_POLICY)) {
            stored.putIfAbsent(BEGINNING_ARCHIVE_TIME, Timestamps.format(now));
        } else {
            stored.remove(BEGINNING_ARCHIVE_TIME);
        }
        return of(stored, definition.tags());
    }

    /** Returns an attribute to its default. */
    public static TopicDefinition without(TopicDefinition definition, String name) {
        return with(definition, name, null);
    }

    /** Stores a value without a check; null removes it. */
    static TopicDefinition with(TopicDefinition definition, String name, @Nullable String value) {
        Map<String, String> stored = new HashMap<>(definition.attributes());
        stored.compute(name, (_, _) -> value);
        return of(stored, definition.tags());
    }

    /**
     * Whether two definitions of a topic agree on an attribute. One that is not set has its default, and policies
     * compare as JSON.
     */
    public static boolean agree(TopicKey key, TopicDefinition one, TopicDefinition other, String name) {
        String first = valueOrDefault(key, one, name);
        String second = valueOrDefault(key, other, name);
        return Objects.equals(first, second)
                || first != null
                        && second != null
                        && JSON_VALUES.contains(name)
                        && Objects.equals(Json.read(first), Json.read(second));
    }

    private static @Nullable String valueOrDefault(TopicKey key, TopicDefinition definition, String name) {
        if (name.equals(TopicAttributes.POLICY)) {
            return new TopicAttributes(key, definition).policy();
        }
        String value = definition.attributes().get(name);
        return value != null ? value : TopicAttribute.defaultOf(name);
    }

    private static TopicDefinition of(Map<String, String> stored, Map<String, String> tags) {
        String size = stored.get(TopicAttribute.MAXIMUM_MESSAGE_SIZE);
        return new TopicDefinition(
                size == null ? TopicAttributes.DEFAULT_MAXIMUM_MESSAGE_SIZE : Integer.parseInt(size),
                RETENTION,
                stored,
                tags,
                stored.containsKey(TopicAttributes.FIFO_TOPIC) ? scopeOf(stored) : null);
    }

    private static DeduplicationScope scopeOf(Map<String, String> stored) {
        return "MessageGroup".equals(stored.get(TopicAttributes.FIFO_THROUGHPUT_SCOPE))
                ? DeduplicationScope.MESSAGE_GROUP
                : DeduplicationScope.TOPIC;
    }

    /**
     * Checks that a topic's subscriptions support its new {@code MaximumMessageSize}.
     *
     * @param now as in {@link #create}
     * @throws InvalidAttributeException if a protocol does not support large messages, or there are too many
     *     subscriptions
     */
    public static void checkSubscribers(Topic topic, TopicDefinition changed, long now) {
        List<SubscriptionAttributes> subscriptions = subscriptions(topic, now);
        if (changed.maximumMessageSize() > TopicAttributes.DEFAULT_MAXIMUM_MESSAGE_SIZE
                && (subscriptions.size() > MAX_SUBSCRIPTIONS_FOR_LARGE_MESSAGES
                        || !subscriptions.stream()
                                .allMatch(each -> each.protocol().acceptsLargeMessages()))) {
            throw SnsError.invalidAttribute(TopicAttribute.MAXIMUM_MESSAGE_SIZE + ": above "
                    + TopicAttributes.DEFAULT_MAXIMUM_MESSAGE_SIZE + " bytes, a topic can have at most "
                    + MAX_SUBSCRIPTIONS_FOR_LARGE_MESSAGES
                    + " subscriptions, and only of the protocols sqs, lambda and firehose");
        }
    }

    private static List<SubscriptionAttributes> subscriptions(Topic topic, long now) {
        return topic.subscriptions().stream()
                .filter(subscription -> SubscriptionAttributes.exists(subscription, now))
                .map(SubscriptionAttributes::of)
                .toList();
    }

    /**
     * The attributes that GetTopicAttributes returns.
     *
     * @param now as in {@link #create}; subscriptions that have expired by then do not count
     */
    public static Map<String, String> attributes(Topic topic, long now) {
        TopicAttributes typed = TopicAttributes.of(topic);
        Map<String, String> attributes = new TreeMap<>(topic.definition().attributes());
        attributes.remove(DATA_PROTECTION_POLICY);
        attributes.putIfAbsent(TopicAttribute.DISPLAY_NAME, "");
        if (typed.isFifo()) {
            attributes.putIfAbsent(TopicAttributes.CONTENT_BASED_DEDUPLICATION, "false");
        }
        attributes.put("TopicArn", TopicArn.of(topic.key()).toString());
        attributes.put("Owner", topic.account());
        attributes.put(TopicAttributes.POLICY, typed.policy());
        attributes.put(
                "EffectiveDeliveryPolicy",
                DeliveryPolicy.ofTopic(typed.deliveryPolicy()).effectiveText());
        List<SubscriptionAttributes> subscriptions = subscriptions(topic, now);
        long pending = subscriptions.stream()
                .filter(subscription -> subscription.status() == SubscriptionStatus.PENDING)
                .count();
        attributes.put("SubscriptionsPending", Long.toString(pending));
        attributes.put("SubscriptionsConfirmed", Long.toString(subscriptions.size() - pending));
        attributes.put("SubscriptionsDeleted", "0");
        return attributes;
    }
}
