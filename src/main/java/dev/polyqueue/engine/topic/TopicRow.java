package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.util.List;

/**
 * An immutable copy of a {@link TopicEntity}.
 *
 * @param version increases with every change to the topic or its subscriptions
 */
record TopicRow(long id, TopicKey key, TopicDefinition definition, long createdAt, long modifiedAt, long version)
        implements TopicHeader {

    Topic with(List<Subscription> subscriptions) {
        return new Topic(id, key, definition, subscriptions, createdAt, modifiedAt, version);
    }
}
