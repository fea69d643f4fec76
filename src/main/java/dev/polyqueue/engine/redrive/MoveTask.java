package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.queue.QueueKey;
import org.jspecify.annotations.Nullable;

/**
 * A task that moves the visible messages out of a queue.
 *
 * @param id unique
 * @param queueId id of the queue that messages are moved out of
 * @param source key of that queue
 * @param destination name of the queue to move them to, in the same provider, account and region; null to return each
 *     message to the queue that it was dead-lettered from
 * @param perSecond maximum number of messages per second, or null to let the service decide
 * @param failure why the task failed or, while it is running, why it has left messages in the queue; null if it has
 *     left none
 * @param startedAt epoch milliseconds
 * @param moved messages moved so far
 * @param toMove number of messages to move, counted at the start
 */
public record MoveTask(
        String id,
        long queueId,
        QueueKey source,
        @Nullable String destination,
        @Nullable Integer perSecond,
        Status status,
        @Nullable Failure failure,
        long startedAt,
        long moved,
        long toMove) {

    public enum Status {
        RUNNING,
        CANCELLING,
        CANCELLED,
        COMPLETED,
        FAILED
    }

    /** A reason why messages cannot be moved. */
    public enum Failure {
        /** The queue to move messages to no longer exists. */
        DESTINATION_MISSING,
        /** The messages were never dead-lettered, so there is no queue to return them to. */
        ORIGIN_UNKNOWN,
        /** The queue to move messages out of no longer exists. */
        SOURCE_MISSING,
        /** The messages are too large for the memory budget of the server that tried to move them. */
        TOO_LARGE
    }
}
