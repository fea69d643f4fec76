package dev.polyqueue.engine.message.deadletter;

import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;

/** A source queue and its dead-letter target. */
public record DeadLetterRoute(Queue source, DeadLetterTarget target) {

    /** Whether the queue is the source or the target. */
    public boolean touches(QueueKey queue) {
        return source.key().equals(queue) || target.queue().key().equals(queue);
    }
}
