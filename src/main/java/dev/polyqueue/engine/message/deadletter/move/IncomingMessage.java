package dev.polyqueue.engine.message.deadletter.move;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.queue.Queue;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message that has left another queue, and is added to this one as never received.
 *
 * @param sentAt epoch milliseconds from which its retention period counts
 * @param source the name of the queue that it was dead-lettered from; null if it is redriven
 * @param attempts those that made it a dead letter; none if it is redriven
 */
record IncomingMessage(
        Queue queue,
        NewMessage message,
        long id,
        long sentAt,
        @Nullable String source,
        Attempts attempts) {

    /** The message group; only for a FIFO queue. */
    MessageGroupKey messageGroup() {
        return MessageGroupKey.of(queue, Objects.requireNonNull(message.messageGroup()));
    }
}
