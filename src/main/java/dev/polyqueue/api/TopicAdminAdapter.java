package dev.polyqueue.api;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Describes and changes the topics of one API for the console. Each API with topics registers one as a bean, next to
 * its reader of queue files. Bodies and errors are as in {@link QueueEditor}.
 */
public interface TopicAdminAdapter {

    Api api();

    TopicKey createTopic(Account owner, Map<String, ?> body);

    /** The subscriptions that the API would list for the topic. */
    default List<Subscription> subscriptions(Topic topic) {
        return topic.subscriptions();
    }

    SubscriptionDescription describe(Topic topic, Subscription subscription);

    /** @param body includes the subscription's name, if the API lets subscribers choose one */
    void subscribe(Topic topic, Map<String, ?> body);

    void change(Topic topic, Subscription subscription, Map<String, ?> body);

    /** Confirms a subscription on behalf of its endpoint. Does nothing unless it is pending. */
    default void confirm(Topic topic, Subscription subscription) {}

    /** The name by which policies and requests refer to the topic. */
    String arn(Topic topic);

    /**
     * Publishes a message by the rules of the API.
     *
     * @param origin the server's URL, for the links in pushed messages, unless the API has a public base URL
     */
    CompletableFuture<Accepted> publish(Topic topic, TopicMessage message, String origin);

    /** @param messageId as the API shows it. A duplicate has the original's */
    record Accepted(String messageId, boolean duplicate) {}
}
