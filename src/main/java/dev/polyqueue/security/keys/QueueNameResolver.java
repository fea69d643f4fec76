package dev.polyqueue.security.keys;

import dev.polyqueue.engine.queue.Queue;

/** Supplies the names by which a key's rights refer to queues. */
public interface QueueNameResolver {

    /** The name that the queue's owner has chosen, which for OCI is not the stored one. */
    String queueName(Queue queue);
}
