package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message to be stored, with its destination.
 *
 * @param recipients the consumer groups that get it; may be empty
 * @param directed whether the sender chose the recipients, so that the other groups did not skip it
 * @param attempts see {@code SendRequest}
 * @param source the queue that a replayed dead letter came from; null for other messages
 */
public record RoutedMessage(
        Queue queue,
        NewMessage message,
        List<ConsumerGroup> recipients,
        boolean directed,
        Attempts attempts,
        @Nullable String source) {

    public RoutedMessage(Queue queue, NewMessage message, List<ConsumerGroup> recipients) {
        this(queue, message, recipients, false, Attempts.NONE, null);
    }
}
