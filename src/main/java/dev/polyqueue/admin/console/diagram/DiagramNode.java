package dev.polyqueue.admin.console.diagram;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.console.queue.QueueView;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import org.jspecify.annotations.Nullable;

/**
 * A box in the diagram.
 *
 * @param id unique within the diagram
 * @param key the key of the queue that the node represents or belongs to, or the topic's name. A function belongs to
 *     the first queue that invokes it or, if there is none, to the first topic
 * @param group the consumer group or dead-letter group within the queue; absent for the queue itself
 * @param queue absent unless the node is a queue
 * @param counts the message counts of a consumer group or dead-letter group; absent while they are being counted
 * @param enabled whether a consumer group receives new messages
 * @param waiting how many of a topic's messages have not yet been delivered to every subscription
 * @param endpoint a function's URL, with {@code ****} in place of any parts that could be secret; absent if it has
 *     none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record DiagramNode(
        String id,
        Kind kind,
        String name,
        String api,
        String account,
        String region,
        String key,
        @Nullable String group,
        @Nullable QueueView queue,
        @Nullable MessageCounts counts,
        @Nullable Boolean enabled,
        @Nullable Long waiting,
        @Nullable String endpoint) {

    enum Kind {
        @JsonProperty("topic")
        TOPIC,
        @JsonProperty("endpoint")
        ENDPOINT,
        @JsonProperty("function")
        FUNCTION,
        @JsonProperty("queue")
        QUEUE,
        @JsonProperty("consumerGroup")
        CONSUMER_GROUP,
        @JsonProperty("deadLetterQueue")
        DEAD_LETTER_QUEUE
    }

    static DiagramNode ofQueue(String id, QueueView queue, boolean isDeadLetterQueue) {
        Kind kind = isDeadLetterQueue ? Kind.DEAD_LETTER_QUEUE : Kind.QUEUE;
        return new DiagramNode(
                id,
                kind,
                queue.name(),
                queue.api(),
                queue.account(),
                queue.region(),
                queue.key(),
                null,
                queue,
                null,
                null,
                null,
                null);
    }

    static DiagramNode ofGroup(
            String id, String name, QueueKey queue, ConsumerGroup group, @Nullable MessageCounts counts) {
        Kind kind = group.isDeadLetterGroup() ? Kind.DEAD_LETTER_QUEUE : Kind.CONSUMER_GROUP;
        Boolean enabled = group.isDeadLetterGroup() ? null : group.enabled();
        String api = queue.provider().queueApi().name();
        return new DiagramNode(
                id,
                kind,
                name,
                api,
                queue.account(),
                queue.region(),
                queue.name(),
                group.name(),
                null,
                counts,
                enabled,
                null,
                null);
    }

    static DiagramNode ofTopic(String id, TopicKey topic, long waiting) {
        return of(id, Kind.TOPIC, topic.name(), topic, waiting, null);
    }

    static DiagramNode ofEndpoint(String id, String address, TopicKey topic) {
        return of(id, Kind.ENDPOINT, address, topic, null, null);
    }

    static DiagramNode ofFunction(String id, String name, TopicKey topic, @Nullable String endpoint) {
        return of(id, Kind.FUNCTION, name, topic, null, endpoint);
    }

    static DiagramNode ofFunction(String id, String name, QueueKey queue, @Nullable String endpoint) {
        return of(id, Kind.FUNCTION, name, queue, endpoint);
    }

    static DiagramNode ofMissingQueue(String id, QueueKey queue) {
        return of(id, Kind.QUEUE, queue.name(), queue, null);
    }

    private static DiagramNode of(String id, Kind kind, String name, QueueKey queue, @Nullable String endpoint) {
        String api = queue.provider().queueApi().name();
        return new DiagramNode(
                id,
                kind,
                name,
                api,
                queue.account(),
                queue.region(),
                queue.name(),
                null,
                null,
                null,
                null,
                null,
                endpoint);
    }

    private static DiagramNode of(
            String id, Kind kind, String name, TopicKey topic, @Nullable Long waiting, @Nullable String endpoint) {
        String api = topic.provider().topicApi().name();
        return new DiagramNode(
                id,
                kind,
                name,
                api,
                topic.account(),
                topic.region(),
                topic.name(),
                null,
                null,
                null,
                null,
                waiting,
                endpoint);
    }
}
