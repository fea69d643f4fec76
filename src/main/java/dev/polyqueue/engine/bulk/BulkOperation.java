package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The consumer group that holds the selected messages, and the action to apply.
 *
 * @param requestedAt epoch milliseconds of the service's clock
 * @param evenIfReceived whether the messages are named, so that it does not matter who has received them since
 */
record BulkOperation(
        Queue queue, ConsumerGroup consumerGroup, BulkAction action, long requestedAt, boolean evenIfReceived) {

    /** Empty if the task's queue or consumer group is gone. */
    static Optional<BulkOperation> of(BulkTask task, QueueCache queues) {
        return queues.find(task.queue())
                .flatMap(queue -> queue.consumerGroup(task.group())
                        .map(group -> new BulkOperation(
                                queue,
                                group,
                                task.action(),
                                task.createdAt(),
                                task.action().erases())));
    }

    /** The name of the queue that a redrive moves all messages to; null if each returns to its own source. */
    @Nullable
    String onlyDestination() {
        return consumerGroup.isDeadLetterGroup() ? queue.key().name() : null;
    }

    /** A redrive leaves a message in flight to its consumer, unless it is named. */
    long visibleBy(long now) {
        return evenIfReceived ? Long.MAX_VALUE : now;
    }
}
