package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import jakarta.validation.constraints.NotNull;

/** A request for one subscription. */
record SubscriptionRequest(
        @NotNull String topicName, @NotNull String subscriptionName) {

    /** @throws MnsException if a name is invalid, or the caller may not use the topic */
    TopicKey topic(MnsCaller caller) {
        TopicKey key = caller.topicKey(topicName);
        Names.checkSubscription(subscriptionName);
        return key;
    }
}
