package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/**
 * A row of {@code delivery} to be inserted.
 *
 * @param messageGroupHash stands for the message group on a fair queue; {@link #NO_MESSAGE_GROUP} if there is none
 * @param attributes packed; null if there are none, or the message is in {@code payload}
 * @param body null if the message is in {@code payload}
 */
public record NewDelivery(
        long queueId,
        int consumerGroupId,
        int bucket,
        long visibleAt,
        long id,
        long sentAt,
        @Nullable String channel,
        long messageGroupHash,
        byte @Nullable [] attributes,
        byte @Nullable [] body,
        Attempts attempts,
        @Nullable String source) {

    public static final long NO_MESSAGE_GROUP = 0;

    /** The ID of no consumer group, as in the filler rows. */
    private static final int NOBODY = 0;

    /** A newly sent message that goes to a single consumer group, and so carries its own content. */
    static NewDelivery sent(RoutedMessage routed, ConsumerGroup recipient, long id, long now) {
        NewMessage message = routed.message();
        return sent(routed, recipient, id, now, PackedAttributes.pack(message.attributes()), message.body());
    }

    /** A newly sent message whose content is in {@code payload}. */
    static NewDelivery sharingPayload(RoutedMessage routed, ConsumerGroup recipient, long id, long now) {
        return sent(routed, recipient, id, now, null, null);
    }

    private static NewDelivery sent(
            RoutedMessage routed,
            ConsumerGroup recipient,
            long id,
            long now,
            byte @Nullable [] attributes,
            byte @Nullable [] body) {
        NewMessage message = routed.message();
        return new NewDelivery(
                routed.queue().id(),
                recipient.id(),
                message.bucket(),
                now + message.delayMillis(),
                id,
                now,
                message.channel() == null ? null : message.channel().name(),
                messageGroupHash(message),
                attributes,
                body,
                routed.attempts(),
                routed.source());
    }

    /**
     * An SQS message that returns from a dead-letter queue, as a new one. For MNS, see {@code DeadLetterMover.redrive}.
     */
    public static NewDelivery redriven(DeliveryRow row, long messageGroupHash, Queue destination, long id, long now) {
        return new NewDelivery(
                destination.id(),
                destination.primary().id(),
                messageGroupHash == NO_MESSAGE_GROUP ? Buckets.DEFAULT : Buckets.GROUPED,
                now,
                id,
                now,
                row.channel(),
                messageGroupHash,
                row.attributes(),
                row.body(),
                Attempts.NONE,
                null);
    }

    /** An empty message that belongs to no queue, for finding out whether messages can be stored. */
    static NewDelivery probe(long unusedQueueId, long id) {
        long epoch = 0;
        return new NewDelivery(
                unusedQueueId,
                NOBODY,
                Buckets.DEFAULT,
                epoch,
                id,
                epoch,
                null,
                NO_MESSAGE_GROUP,
                null,
                new byte[0],
                Attempts.NONE,
                null);
    }

    DeliveryKey key() {
        return new DeliveryKey(queueId, consumerGroupId, bucket, visibleAt, id, DeliveryKey.ANY_COUNT);
    }

    /**
     * Hashes a message's group to a number from 1 to 2^62. A collision would only make two groups share their turn in a
     * fair queue.
     */
    private static long messageGroupHash(NewMessage message) {
        String group = message.messageGroup();
        if (group == null || message.bucket() != Buckets.GROUPED) {
            return NO_MESSAGE_GROUP;
        }
        byte[] digest = DigestUtils.md5Digest(group.getBytes(StandardCharsets.UTF_8));
        return (ByteBuffer.wrap(digest).getLong() >>> 2) + 1;
    }
}
