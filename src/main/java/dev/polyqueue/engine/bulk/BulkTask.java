package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.queue.QueueKey;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A bulk action that runs in the background. Its messages are selected first, and those that are received before their
 * turn are skipped.
 *
 * @param id unique
 * @param group the name of the consumer group whose messages they are
 * @param perSecond maximum number of messages per second, or null for no limit
 * @param createdAt epoch milliseconds of the service's clock
 * @param progressedAt the time of the latest progress, by the same clock
 * @param selected the number of messages
 * @param result the outcome so far
 * @param failure why its messages could not be selected; null if there is no particular reason
 * @param preview what {@link BulkTaskService#selected} has stored, until the task is started
 */
public record BulkTask(
        String id,
        QueueKey queue,
        String group,
        BulkAction action,
        @Nullable Integer perSecond,
        Status status,
        long createdAt,
        long progressedAt,
        long selected,
        BulkResult result,
        TaskOrigin origin,
        @Nullable String failure,
        @Nullable String preview) {

    /** The conditions that select its messages, without message content. */
    public Map<String, String> filter() {
        return origin.filter();
    }

    /** The number of selected messages that it has neither changed nor skipped. */
    public long remaining() {
        return selected - result.total();
    }

    /** Whether it is a stopped replay. Any other action can simply be repeated, because it finds only the rest. */
    public boolean isResumable() {
        return action == BulkAction.REPLAY && status == Status.CANCELLED && result.done() > 0;
    }

    public enum Status {
        /** More messages may be selected. */
        SELECTING,
        /** All are selected, and nothing was done yet. */
        SELECTED,
        RUNNING,
        CANCELLED,
        COMPLETED,
        /** The server was stopped before all messages were selected, or the queue has lost the consumer group. */
        FAILED
    }
}
