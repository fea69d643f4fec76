package dev.polyqueue.engine.message.service;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * New messages for one queue. Without messages, it only checks that the sender's copy of the queue is up to date.
 *
 * @param recipient the only consumer group that gets them, whatever its filter, as in a redrive; null for every group
 *     that selects them
 * @param attempts those that the messages arrive with, as the dead letter of a failed push does
 */
public record SendRequest(
        Queue queue, List<NewMessage> messages, @Nullable ConsumerGroup recipient, Attempts attempts) {

    public SendRequest(Queue queue, List<NewMessage> messages, @Nullable ConsumerGroup recipient) {
        this(queue, messages, recipient, Attempts.NONE);
    }

    public SendRequest(Queue queue, List<NewMessage> messages) {
        this(queue, messages, null);
    }

    public SendRequest after(Attempts earlier) {
        return new SendRequest(queue, messages, recipient, earlier);
    }
}
