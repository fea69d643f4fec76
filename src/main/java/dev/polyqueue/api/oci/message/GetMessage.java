package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message as a consumer receives it.
 *
 * @param sequenceNumber on a FIFO queue, the message's place in its channel
 * @param receipt opaque. Valid until the message is delivered again
 */
record GetMessage(
        long id,
        @Nullable Long sequenceNumber,
        String content,
        String receipt,
        int deliveryCount,
        Instant visibleAfter,
        Instant expireAfter,
        Instant createdAt,
        @Nullable MessageMetadata metadata) {

    static GetMessage of(OciQueue queue, Delivery delivery, String receipt) {
        Message message = delivery.message();
        long expiry = queue.expiry(message.sentAt());
        return new GetMessage(
                MessageIds.toApi(message.id()),
                queue.isFifo() ? Long.valueOf(message.sequence()) : null,
                new String(message.body(), StandardCharsets.UTF_8),
                receipt,
                delivery.receiveCount(),
                Instant.ofEpochMilli(Math.min(delivery.receipt().visibleAt(), expiry)),
                Instant.ofEpochMilli(expiry),
                Instant.ofEpochMilli(message.sentAt()),
                MessageMetadata.of(message));
    }
}
