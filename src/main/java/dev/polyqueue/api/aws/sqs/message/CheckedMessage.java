package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A checked message with its digests.
 *
 * @param delaySeconds the delay that the sender asked for, or null to use the queue's
 * @param attributesDigest null if the message has no attributes
 * @param systemDigest null if no system attributes were sent
 */
record CheckedMessage(
        NewMessage message,
        @Nullable Integer delaySeconds,
        String bodyDigest,
        @Nullable String attributesDigest,
        @Nullable String systemDigest) {

    /** The message for another queue of the same kind, with the delay that applies there. */
    NewMessage messageTo(Queue other) {
        return message.withDelay(MessageDraft.delayMillis(other, delaySeconds));
    }
}
