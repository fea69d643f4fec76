package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Observes what happens to messages on this server. Many threads call it on the hottest paths, so it must return
 * immediately and must not throw. Result lists are in the order of the messages, and include refused ones.
 */
public interface MessageObserver {

    /** Messages were accepted, or discarded as duplicates. */
    default void sent(Queue queue, List<RoutedMessage> messages, List<SentMessage> results) {}

    /** A client or a trigger has asked for messages, whether or not it gets any. */
    default void polled(Receive request) {}

    /** Messages were delivered to a receiver, which gets them after this call. */
    default void received(Receive request, List<Delivery> deliveries) {}

    /** A consumer has deleted messages. */
    default void deleted(Queue queue, List<Receipt> receipts, List<Settled> results) {}

    /** Deletes that {@link #deleted} has reported as gone turned out to be late, since they were for dead letters. */
    default void deadLettersDeletedLate(Queue source, int count) {}

    /** A consumer has changed how long messages are hidden. */
    default void visibilityChanged(Queue queue, List<VisibilityChange> changes, List<Settled> results) {}

    /**
     * Messages were purged with their channels. A {@code QueueListener} hears of the purge of a whole consumer group.
     */
    default void purged(Queue queue, ConsumerGroup consumerGroup, List<Long> ids) {}

    /** Messages were removed because their retention period was over. */
    default void expired(long queueId, List<Long> ids) {}

    /**
     * Messages were moved out of a consumer group because they were received too often.
     *
     * @param newIds their IDs in the target, which differ only if the queue's policy creates new messages
     */
    default void deadLettered(
            Queue queue, ConsumerGroup from, Queue target, ConsumerGroup to, List<Long> ids, List<Long> newIds) {}

    /** A move task has moved messages out of a queue. */
    default void moved(Queue source, List<Moved> messages) {}

    /**
     * A message that was moved to another queue, where it is a new message, or back from a dead-letter group.
     *
     * @param id its former ID
     * @param newId its current ID
     * @param consumerGroup the destination's consumer group that now holds it
     * @param sequence its current sequence number in a FIFO queue, else 0
     * @param messageGroup its current message group in a FIFO queue
     * @param replayOf null unless it is a replay
     */
    record Moved(
            long id,
            long newId,
            Queue destination,
            ConsumerGroup consumerGroup,
            long sequence,
            @Nullable String messageGroup,
            @Nullable ReplayOrigin replayOf) {

        /** A message that is now in the primary consumer group. */
        public Moved(
                long id,
                long newId,
                Queue destination,
                long sequence,
                @Nullable String messageGroup,
                @Nullable ReplayOrigin replayOf) {
            this(id, newId, destination, destination.primary(), sequence, messageGroup, replayOf);
        }
    }
}
