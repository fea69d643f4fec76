package dev.polyqueue.engine.message.deadletter;

import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;

/** A queue and where its dead letters go. */
public record DeadLetterRoute(Queue source, DeadLetterTarget target) {

    /** Whether it leads from or to a queue. */
    public boolean touches(QueueKey queue) {
        return source.key().equals(queue) || target.queue().key().equals(queue);
    }
}
