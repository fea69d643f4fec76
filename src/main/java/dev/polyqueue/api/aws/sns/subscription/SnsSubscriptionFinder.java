package dev.polyqueue.api.aws.sns.subscription;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sns.SnsAccessControl;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the subscriptions that requests name (contract section 1.4), and decides who may use them. */
@Component
class SnsSubscriptionFinder {

    private final SnsTopicFinder topics;
    private final TopicService store;
    private final SnsAccessControl access;
    private final ClockRegistry clocks;

    SnsSubscriptionFinder(SnsTopicFinder topics, TopicService store, SnsAccessControl access, ClockRegistry clocks) {
        this.topics = topics;
        this.store = store;
        this.access = access;
        this.clocks = clocks;
    }

    /** @throws dev.polyqueue.api.aws.error.AwsException if the ARN is absent, malformed or in the wrong partition */
    SubscriptionArn parse(@Nullable String text, AwsCaller caller) {
        SubscriptionArn arn = SubscriptionArn.check(text);
        topics.checkPartition(text, "TopicArn", caller);
        return arn;
    }

    /**
     * Reads the topic of a subscription from the database.
     *
     * @throws dev.polyqueue.api.aws.error.AwsException if it is in another region than the request
     */
    Optional<TopicHeader> topicOf(SubscriptionArn arn, AwsCaller caller) {
        return topics.current(keyOf(arn, caller));
    }

    /** The key of the topic that {@link #topicOf} reads. */
    TopicKey keyOf(SubscriptionArn arn, AwsCaller caller) {
        return topics.keyOf(arn.topic().toString(), "SubscriptionArn", caller);
    }

    /** Reads a subscription; empty if there is none, or if it has expired or was unsubscribed. */
    Optional<Subscription> in(TopicHeader topic, SubscriptionArn arn) {
        return store.findSubscription(topic, arn.id()).filter(subscription -> exists(topic.key(), subscription));
    }

    boolean exists(TopicKey topic, Subscription subscription) {
        return SubscriptionAttributes.exists(subscription, clocks.now(topic.account()));
    }

    /**
     * Checks the caller's access. A subscriber from another account needs no permission in the topic's policy for its
     * own subscription.
     */
    void checkAccess(AwsCaller caller, TopicHeader topic, Subscription subscription) {
        if (isSubscriber(caller, subscription) && !caller.account().equals(topic.account())) {
            access.checkName(caller, topic.key());
        } else {
            access.check(caller, topic);
        }
    }

    /** Whether the caller's account owns the subscription or its queue. */
    static boolean isSubscriber(AwsCaller caller, Subscription subscription) {
        return SubscriptionAttributes.of(subscription).owner().equals(caller.account())
                || SubscriptionRules.isQueueOf(subscription.endpoint(), caller.account());
    }
}
