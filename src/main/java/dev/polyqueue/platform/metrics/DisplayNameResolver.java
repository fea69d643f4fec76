package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.queue.Queue;
import java.util.Map;

/** Supplies the names by which people know a queue and its consumer groups. For OCI, the stored ones are random. */
public interface DisplayNameResolver {

    String queueName(Queue queue);

    /** The display names by stored name, without dead-letter groups; empty if the API has no consumer groups. */
    Map<String, String> consumerGroupNames(Queue queue);
}
