package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.engine.message.SentMessage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message that has been stored. For a duplicate, the values are those of the original.
 *
 * @param sequenceNumber on a FIFO queue, the message's place in its channel
 * @param isDeduplicated on a FIFO queue, whether the message was a duplicate, and so was not stored again
 */
record PutMessage(
        long id, @Nullable Long sequenceNumber, @Nullable Boolean isDeduplicated, Instant expireAfter) {

    static PutMessage of(OciQueue queue, SentMessage sent) {
        long id = MessageIds.toApi(sent.id());
        Instant expiry = Instant.ofEpochMilli(queue.expiry(sent.sentAt()));
        return queue.isFifo()
                ? new PutMessage(id, sent.sequence(), sent.duplicate(), expiry)
                : new PutMessage(id, null, null, expiry);
    }
}
