package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;

/** A topic apart from its subscriptions, which can be many and large. */
public interface TopicHeader {

    /** Unique and never reused. */
    long id();

    TopicKey key();

    TopicDefinition definition();

    /** In epoch milliseconds. */
    long createdAt();

    /** When the definition last changed, in epoch milliseconds. */
    long modifiedAt();

    /** The account that owns the topic. All of the topic's times come from this account's clock. */
    default String account() {
        return key().account();
    }
}
