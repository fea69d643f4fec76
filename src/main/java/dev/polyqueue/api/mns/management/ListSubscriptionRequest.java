package dev.polyqueue.api.mns.management;

import dev.polyqueue.engine.topic.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * Which subscriptions to list.
 *
 * @param topicName the name of their topic. Default: all topics
 * @param subscriptionName the beginning of their names
 * @param endpointType the kind of their endpoints
 * @param endpointValue their endpoint. A queue can also be given by its name
 */
record ListSubscriptionRequest(
        @Nullable String topicName,
        @Nullable String subscriptionName,
        @Nullable PushType endpointType,
        @Nullable String endpointValue) {

    boolean matches(Subscription subscription) {
        Subscription.Endpoint endpoint = subscription.endpoint();
        return (subscriptionName == null || subscription.name().startsWith(subscriptionName))
                && (endpointType == null || endpointType.isTypeOf(endpoint))
                && (endpointValue == null
                        || endpointValue.equals(endpoint.address())
                        || endpointValue.equals(endpoint.queue()));
    }
}
