package dev.polyqueue.api;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.List;
import java.util.Map;

/**
 * Lets the console manage topics by the rules of one API. Each API that has topics registers one as a bean. Attributes
 * are as in a queue file, and a refusal is an {@link InvalidRequestException} with the API's error message.
 */
public interface TopicActions {

    Api api();

    TopicKey createTopic(Account owner, Map<String, ?> attributes);

    /** The subscriptions that the API would list for the topic. */
    default List<Subscription> subscriptions(Topic topic) {
        return topic.subscriptions();
    }

    SubscriptionDescription describe(Subscription subscription);

    /** @param attributes including the subscription name, if the API lets subscribers choose one */
    void subscribe(Topic topic, Map<String, ?> attributes);

    void change(Topic topic, Subscription subscription, Map<String, ?> attributes);

    /** Confirms a subscription on behalf of its endpoint. Does nothing unless it is pending. */
    default void confirm(Topic topic, Subscription subscription) {}
}
