package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import org.jspecify.annotations.Nullable;

/**
 * Where to move messages that were received too often.
 *
 * @param queue the queue that they are moved to, or stay in
 * @param consumerGroupId the consumer group that they are moved to
 * @param maxReceiveCount deliveries allowed
 * @param source name of the queue that they come from, or null if the target is the consumer group's own dead-letter group
 */
public record DeadLetterTarget(
        Queue queue,
        int consumerGroupId,
        int maxReceiveCount,
        @Nullable String source) {

    /** Whether claims leave its dead letters alone, because they move when their visibility timeout ends. */
    public boolean onTimeout() {
        return queue.key().dialect().deadLettersOnTimeout();
    }

    /** Null if a consumer group keeps its messages. Blocks for a database round trip if the dead-letter queue is not cached. */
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
