package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.api.aws.sns.PhoneNumbers;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where an event happens: in some consumer groups of a queue, for some subscriptions of a topic, or for a phone. */
public sealed interface EventSource {

    /** The provider that the queue or topic belongs to. */
    Provider provider();

    /** The API that users know it by: SNS for an AWS topic. */
    default Api api() {
        return provider().queueApi();
    }

    String account();

    String region();

    /** Splits this into one source for each consumer group or subscription. Returns itself if it has none. */
    List<? extends EventSource> split();

    /**
     * A key that is equal for the same consumer groups or subscriptions, even if their queue was changed or purged in
     * between.
     */
    Object identity();

    /** The endpoints of its subscriptions, or its phone number. */
    default List<String> endpoints() {
        return List.of();
    }

    /** Whether the text is one of its {@link #endpoints}. Phone numbers are compared by their digits. */
    default boolean hasEndpoint(String text) {
        return endpoints().stream().map(PhoneNumbers::normalize).anyMatch(PhoneNumbers.normalize(text)::equals);
    }

    /** A phone number that SNS messages are published to directly. */
    record ToPhone(String account, String region, String phoneNumber) implements EventSource {

        @Override
        public Provider provider() {
            return Provider.AWS;
        }

        @Override
        public Api api() {
            return Api.SNS;
        }

        @Override
        public List<ToPhone> split() {
            return List.of(this);
        }

        @Override
        public Object identity() {
            return this;
        }

        @Override
        public List<String> endpoints() {
            return List.of(phoneNumber);
        }
    }

    /** @param consumerGroups empty if the message reached no consumer group */
    record InQueue(Queue queue, List<ConsumerGroup> consumerGroups) implements EventSource {

        public InQueue(Queue queue, ConsumerGroup consumerGroup) {
            this(queue, List.of(consumerGroup));
        }

        static InQueue of(Queue queue, int consumerGroupId) {
            for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {
                if (consumerGroup.id() == consumerGroupId) {
                    return new InQueue(queue, consumerGroup);
                }
            }
            return new InQueue(queue, List.of());
        }

        /** Whether this is a dead-letter queue that is part of its source queue, as in OCI. */
        public boolean isDeadLetterGroup() {
            return !consumerGroups.isEmpty() && consumerGroups.getFirst().isDeadLetterGroup();
        }

        @Override
        public Provider provider() {
            return queue.key().provider();
        }

        @Override
        public String account() {
            return queue.account();
        }

        @Override
        public String region() {
            return queue.key().region();
        }

        @Override
        public List<InQueue> split() {
            return consumerGroups.size() <= 1
                    ? List.of(this)
                    : consumerGroups.stream()
                            .map(consumerGroup -> new InQueue(queue, consumerGroup))
                            .toList();
        }

        @Override
        public Object identity() {
            return List.of(
                    queue.key(),
                    consumerGroups.stream().map(ConsumerGroup::name).toList());
        }

        /**
         * Hashes only IDs and the version, which each purge raises. The source is looked up for every event, and the
         * whole definition would be slow.
         */
        @Override
        public int hashCode() {
            int hash = 31 * Long.hashCode(queue.id()) + Long.hashCode(queue.version());
            for (ConsumerGroup consumerGroup : consumerGroups) {
                hash = 31 * hash + consumerGroup.id();
            }
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof InQueue that
                    && queue.id() == that.queue.id()
                    && queue.version() == that.queue.version()
                    && consumerGroups.equals(that.consumerGroups);
        }
    }

    /**
     * @param topic the topic at the time of the event, so that its filters can later explain why they skipped a message
     * @param subscriptions empty if the message went to no subscription
     */
    record InTopic(Topic topic, List<Subscription> subscriptions) implements EventSource {

        @Override
        public Provider provider() {
            return topic.key().provider();
        }

        @Override
        public Api api() {
            return provider().topicApi();
        }

        @Override
        public String account() {
            return topic.account();
        }

        @Override
        public String region() {
            return topic.key().region();
        }

        @Override
        public List<String> endpoints() {
            return subscriptions.stream().map(each -> each.endpoint().address()).toList();
        }

        @Override
        public List<InTopic> split() {
            return subscriptions.size() <= 1
                    ? List.of(this)
                    : subscriptions.stream()
                            .map(subscription -> new InTopic(topic, List.of(subscription)))
                            .toList();
        }

        @Override
        public Object identity() {
            return List.of(
                    topic.key(), subscriptions.stream().map(Subscription::name).toList());
        }

        /**
         * Hashes only identities and IDs, because the source is looked up for every event and the definitions would be
         * slow.
         */
        @Override
        public int hashCode() {
            int hash = System.identityHashCode(topic);
            for (Subscription subscription : subscriptions) {
                hash = 31 * hash + Long.hashCode(subscription.id());
            }
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof InTopic that && topic == that.topic && subscriptions.equals(that.subscriptions);
        }
    }
}
