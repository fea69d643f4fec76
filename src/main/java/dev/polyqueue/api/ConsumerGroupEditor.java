package dev.polyqueue.api;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Map;

/**
 * Creates, changes and deletes consumer groups for the console. Only OCI Queue has them. Bodies and errors are as in
 * {@link QueueEditor}.
 */
public interface ConsumerGroupEditor {

    void create(Queue queue, Map<String, ?> body);

    void change(Queue queue, ConsumerGroup consumerGroup, Map<String, ?> body);

    void delete(Queue queue, ConsumerGroup consumerGroup);
}
