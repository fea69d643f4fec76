package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import org.jspecify.annotations.Nullable;

/**
 * The destination of messages that were received too often.
 *
 * @param queue the dead-letter queue, or the messages' own queue if the target is a dead-letter group
 * @param consumerGroupId the consumer group that they are moved to
 * @param maxReceiveCount how often a message may be received before it is moved
 * @param source the name of the queue that they come from, or null if the target is a dead-letter group
 */
public record DeadLetterTarget(
        Queue queue,
        int consumerGroupId,
        int maxReceiveCount,
        @Nullable String source) {

    /** Whether messages move here as soon as their last visibility timeout ends, instead of when a claim finds them. */
    public boolean onTimeout() {
        return queue.key().provider().deadLettersOnTimeout();
    }

    /**
     * Returns the target of a consumer group, or null if it has none. Blocks for a database round trip if the
     * dead-letter queue is not cached.
     */
    public static @Nullable DeadLetterTarget of(Queue queue, ConsumerGroup consumerGroup, QueueCache queues) {
        Redrive redrive = queue.settings().redrive();
        if (redrive == null || redrive.deadLetterQueue() == null) {
            int max = queue.maxReceiveCount(consumerGroup);
            return queue.deadLetterGroup(consumerGroup)
                    .filter(target -> max > 0)
                    .map(target -> new DeadLetterTarget(queue, target.id(), max, null))
                    .orElse(null);
        }
        return queues.find(queue.key().sibling(redrive.deadLetterQueue()))
                .filter(target -> queue.mayMoveTo(target) && target.id() != queue.id())
                .map(target -> new DeadLetterTarget(
                        target,
                        target.primary().id(),
                        redrive.maxReceiveCount(),
                        queue.key().name()))
                .orElse(null);
    }
}
