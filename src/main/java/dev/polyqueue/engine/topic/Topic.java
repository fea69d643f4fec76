package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a topic.
 *
 * @param id unique and never reused
 * @param subscriptions in code point order of their names
 * @param createdAt epoch milliseconds
 * @param modifiedAt when the definition last changed, in epoch milliseconds
 * @param version the snapshot has all changes up to this version, and perhaps some later ones
 */
public record Topic(
        long id,
        TopicKey key,
        TopicDefinition definition,
        List<Subscription> subscriptions,
        long createdAt,
        long modifiedAt,
        long version)
        implements TopicHeader {

    public Topic {
        subscriptions = List.copyOf(subscriptions);
    }

    public boolean isFifo() {
        return definition.deduplicationScope() != null;
    }

    /** The subscribed queue, which need not exist; null for an external endpoint. */
    public @Nullable QueueKey queueOf(Subscription subscription) {
        return queue(subscription.endpoint().queue(), subscription.endpoint().location());
    }

    /** The dead-letter queue, which need not exist; null if the subscription has none. */
    public @Nullable QueueKey deadLetterQueueOf(Subscription subscription) {
        Subscription.Definition chosen = subscription.definition();
        return queue(chosen.deadLetterQueue(), chosen.deadLetterLocation());
    }

    private @Nullable QueueKey queue(@Nullable String name, Subscription.@Nullable Location location) {
        if (name == null) {
            return null;
        }
        return location == null
                ? key.queue(name)
                : new QueueKey(key.provider(), location.account(), location.region(), name);
    }

    public Optional<Subscription> subscription(String name) {
        return subscriptions.stream()
                .filter(subscription -> subscription.name().equals(name))
                .findFirst();
    }

    public Optional<Subscription> subscription(long subscriptionId) {
        return subscriptions.stream()
                .filter(subscription -> subscription.id() == subscriptionId)
                .findFirst();
    }

    /**
     * The part of a topic that its owner may change.
     *
     * @param maximumMessageSize in bytes, enforced by the API
     * @param retention how long after publication a message's pushes may be retried
     * @param attributes values that only the API interprets, stored and returned unchanged
     * @param deduplicationScope set for a FIFO topic, null for a standard topic
     */
    public record TopicDefinition(
            int maximumMessageSize,
            Duration retention,
            Map<String, String> attributes,
            Map<String, String> tags,
            @Nullable DeduplicationScope deduplicationScope) {

        public TopicDefinition {
            attributes = Map.copyOf(attributes);
            tags = Map.copyOf(tags);
        }

        /** A standard topic without tags. */
        public TopicDefinition(int maximumMessageSize, Duration retention, Map<String, String> attributes) {
            this(maximumMessageSize, retention, attributes, Map.of(), null);
        }

        public TopicDefinition withTags(Map<String, String> newTags) {
            return new TopicDefinition(maximumMessageSize, retention, attributes, newTags, deduplicationScope);
        }
    }

    /** The scope in which a deduplication ID of a FIFO topic is unique. */
    public enum DeduplicationScope {
        TOPIC,
        MESSAGE_GROUP
    }

    /**
     * The full name of a topic. The name is unique within its provider, account and region and is compared
     * case-sensitively.
     */
    public record TopicKey(Provider provider, String account, String region, String name) {

        /** The key of a queue in the same provider, account and region. */
        public QueueKey queue(String queueName) {
            return new QueueKey(provider, account, region, queueName);
        }
    }
}
