package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.push.NotifyContentFormat;
import dev.polyqueue.api.mns.subscription.NotifyStrategy;
import dev.polyqueue.api.mns.subscription.SubscriptionMeta;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.TopicHeader;
import org.jspecify.annotations.Nullable;

/**
 * A subscription with its attributes.
 *
 * @param subscriptionURL the subscription's URL in the XML API (version 2015-06-06)
 * @param topicOwner the topic's account
 * @param endpoint the endpoint, exactly as you specified it
 * @param filterTag absent if the subscription receives all messages
 * @param createTime in seconds since 1970
 * @param lastModifyTime in seconds since 1970
 */
record SubscriptionData(
        String subscriptionName,
        String subscriptionURL,
        String topicName,
        String topicOwner,
        String endpoint,
        @Nullable String filterTag,
        NotifyStrategy notifyStrategy,
        NotifyContentFormat notifyContentFormat,
        long createTime,
        long lastModifyTime,
        DlqPolicyData dlqPolicy) {

    static SubscriptionData of(MnsCaller caller, TopicHeader topic, Subscription subscription) {
        SubscriptionMeta meta = SubscriptionMeta.of(null, topic.key(), subscription);
        return new SubscriptionData(
                meta.subscriptionName(),
                caller.subscriptionUrl(meta.topicName(), meta.subscriptionName()),
                meta.topicName(),
                meta.topicOwner(),
                meta.endpoint(),
                meta.filterTag(),
                meta.notifyStrategy(),
                meta.notifyContentFormat(),
                meta.createTime(),
                meta.lastModifyTime(),
                DlqPolicyData.of(subscription));
    }
}
