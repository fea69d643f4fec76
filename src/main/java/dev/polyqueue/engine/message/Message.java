package dev.polyqueue.engine.message;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * A stored message.
 *
 * @param id unique; kept when the message moves to a dead-letter queue, except in MNS
 * @param attributes user and system attributes
 * @param sentAt epoch milliseconds
 * @param priority 0 where unused
 * @param channel the channel that holds it, or null. On a FIFO queue, {@code messageGroup} takes its place
 * @param messageGroup set on FIFO queues, else null
 * @param sequence set on FIFO queues, else 0
 * @param deadLetterSource name of the queue that it was dead-lettered from, or null
 * @param attempts its first and latest attempts, including those in the queue that it was dead-lettered from
 */
public record Message(
        long id,
        byte[] body,
        Attributes attributes,
        long sentAt,
        int priority,
        @Nullable Channel channel,
        @Nullable String messageGroup,
        long sequence,
        @Nullable String deadLetterSource,
        Attempts attempts) {

    /** Whether it has one of the IDs, or is a replay of a message that has. */
    public boolean isOrRepeats(Collection<Long> ids) {
        return ids.contains(id)
                || ids.contains(ReplayOrigin.of(id, sequence, attributes).id());
    }
}
