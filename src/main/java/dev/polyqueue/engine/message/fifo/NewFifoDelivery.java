package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.deadletter.DeadLetterTarget;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message to be appended to its message group.
 *
 * @param scope the message group if deduplication IDs are unique within it, else empty
 * @param deduplicationId null for messages that are never duplicates, such as moved ones
 * @param deduplicationMillis how long the deduplication ID stays in use
 * @param sequence the proposed sequence number, which is raised if the message group has already reached it
 * @param sentAt the current time of the queue's account; may be earlier if there is no deduplication ID
 * @param receives how often it was received from the queues that it comes from
 * @param firstReceivedAt 0 if it was never received
 * @param source the name of the queue that it was dead-lettered from, or null
 */
public record NewFifoDelivery(
        MessageGroupKey group,
        String scope,
        @Nullable String deduplicationId,
        long deduplicationMillis,
        long visibleAt,
        long id,
        long sequence,
        long sentAt,
        int receives,
        long firstReceivedAt,
        @Nullable String source,
        byte @Nullable [] attributes,
        byte[] body,
        Attempts attempts) {

    private static final String WHOLE_QUEUE = "";
    private static final int NO_RECEIVES = 0;
    private static final long NEVER = 0;

    /** A newly sent message. */
    static NewFifoDelivery sent(RoutedMessage routed, long id, long now) {
        NewMessage message = routed.message();
        MessageGroupKey group = MessageGroupKey.of(routed);
        boolean perMessageGroup = routed.queue().settings().deduplicationScope() == DeduplicationScope.MESSAGE_GROUP;
        return new NewFifoDelivery(
                group,
                perMessageGroup ? group.name() : WHOLE_QUEUE,
                message.deduplicationId(),
                routed.queue().settings().deduplicationWindow().toMillis(),
                now + message.delayMillis(),
                id,
                sequence(routed.queue(), id),
                now,
                NO_RECEIVES,
                NEVER,
                routed.source(),
                PackedAttributes.pack(message.attributes()),
                message.body(),
                routed.attempts());
    }

    /** OCI's sequence numbers are JSON numbers, so they stay below 2^53, where JavaScript would round them. */
    private static long sequence(Queue queue, long freshId) {
        return queue.hasFifoChannels() ? UniqueIdGenerator.tickOf(freshId) : freshId;
    }

    /**
     * A message that returns from the dead letters, to the end of its message group.
     *
     * @param freshId gives it a sequence number, and becomes its ID unless it returns within an OCI queue
     */
    public static NewFifoDelivery redriven(FifoRow row, Queue destination, long freshId, long now) {
        long id = destination.hasFifoChannels() ? row.id() : freshId;
        MessageGroupKey group = MessageGroupKey.of(destination, row.messageGroup());
        return new NewFifoDelivery(
                group,
                WHOLE_QUEUE,
                null,
                0,
                now,
                id,
                sequence(destination, freshId),
                now,
                NO_RECEIVES,
                NEVER,
                null,
                row.attributes(),
                row.body(),
                Attempts.NONE);
    }

    /** A message that its API has rewritten for another queue, as MNS does with dead letters. It is visible at once. */
    public static NewFifoDelivery rewritten(
            MessageGroupKey group,
            NewMessage message,
            long id,
            long sentAt,
            @Nullable String source,
            Attempts attempts,
            long now) {
        byte[] attributes = PackedAttributes.pack(message.attributes());
        return new NewFifoDelivery(
                group,
                WHOLE_QUEUE,
                null,
                0,
                now,
                id,
                id,
                sentAt,
                NO_RECEIVES,
                NEVER,
                source,
                attributes,
                message.body(),
                attempts);
    }

    /** A dead letter, which is visible at once. In SQS it counts as newly sent, while in OCI it expires as before. */
    public static NewFifoDelivery deadLetter(FifoRow row, DeadLetterTarget target, long now) {
        return new NewFifoDelivery(
                new MessageGroupKey(target.queue().id(), target.consumerGroupId(), row.messageGroup()),
                WHOLE_QUEUE,
                null,
                0,
                now,
                row.id(),
                row.sequence(),
                target.queue().hasFifoChannels() ? row.sentAt() : now,
                row.receiveCount(),
                row.firstReceivedAt(),
                target.source(),
                row.attributes(),
                row.body(),
                row.attempts().deadLettered(now));
    }

    NewFifoDelivery withSequence(long newSequence) {
        return new NewFifoDelivery(
                group,
                scope,
                deduplicationId,
                deduplicationMillis,
                visibleAt,
                id,
                newSequence,
                sentAt,
                receives,
                firstReceivedAt,
                source,
                attributes,
                body,
                attempts);
    }

    DeduplicationKey deduplicationKey() {
        return new DeduplicationKey(
                group.queueId(), group.consumerGroupId(), scope, Objects.requireNonNull(deduplicationId));
    }
}
