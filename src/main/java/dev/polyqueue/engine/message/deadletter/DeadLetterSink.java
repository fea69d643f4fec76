package dev.polyqueue.engine.message.deadletter;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.DeadLetterPolicy;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the exhausted messages that a claim meets. {@link DeadLetterPolicy} has the rules. */
public interface DeadLetterSink {

    /** Returns where a consumer group's exhausted messages go, or null if they are still delivered. May block. */
    @Nullable
    DeadLetterRoute route(Queue queue, ConsumerGroup consumerGroup);

    /** Returns false while the route's target is on a Citus worker that is down. Its dead letters must then wait. */
    boolean isOpen(DeadLetterRoute route);

    /**
     * Moves all the messages or none, in the caller's transaction, and never waits for the target's lock. The caller
     * must have locked the messages, or in a FIFO queue their message groups, whose heads it must then update.
     *
     * @param now the account's time, in epoch milliseconds
     * @return {@link LockResult#LOCKED} if they have moved
     */
    LockResult move(DeadLetterRoute route, List<ExhaustedMessage> messages, long now);
}
