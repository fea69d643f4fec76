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
 * @param filter the search of a task that only {@linkplain BulkAction#SELECT selects}; otherwise empty
 * @param failure why its messages could not be selected; null if there is no particular reason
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
        Map<String, String> filter,
        @Nullable String failure) {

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
