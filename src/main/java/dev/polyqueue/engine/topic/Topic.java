package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.QueueKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An immutable snapshot of a topic.
 *
 * @param id unique and never reused
 * @param subscriptions in code point order of their names
 * @param createdAt epoch milliseconds
 * @param modifiedAt epoch milliseconds of the last change of the definition
 */
public record Topic(
        long id,
        TopicKey key,
        TopicDefinition definition,
        List<Subscription> subscriptions,
        long createdAt,
        long modifiedAt) {

    public Topic {
        subscriptions = List.copyOf(subscriptions);
    }

    /** The account that owns the topic, whose clock it follows. */
    public String account() {
        return key.account();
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
     * @param maximumMessageSize in bytes, enforced by the dialect
     * @param retention how long pushes of a message are retried at most, counted from its publication
     * @param attributes values that only the dialect interprets, stored and returned unchanged
     */
    public record TopicDefinition(
            int maximumMessageSize, Duration retention, Map<String, String> attributes, Map<String, String> tags) {

        public TopicDefinition {
            attributes = Map.copyOf(attributes);
            tags = Map.copyOf(tags);
        }

        /** A definition without tags. */
        public TopicDefinition(int maximumMessageSize, Duration retention, Map<String, String> attributes) {
            this(maximumMessageSize, retention, attributes, Map.of());
        }

        public TopicDefinition withTags(Map<String, String> newTags) {
            return new TopicDefinition(maximumMessageSize, retention, attributes, newTags);
        }
    }

    /** The full name of a topic. The name is unique within its dialect, account and region and is compared case-sensitively. */
    public record TopicKey(Dialect dialect, String account, String region, String name) {

        /** The key of a queue in the same dialect, account and region. */
        public QueueKey queue(String queueName) {
            return new QueueKey(dialect, account, region, queueName);
        }
    }
}
