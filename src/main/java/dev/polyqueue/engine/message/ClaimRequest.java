package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the receivers want.
 *
 * @param channel the only channel to claim from, or null for any
 * @param limits maximum number of deliveries for each receiver, each at least 1; the messages of one FIFO message
 *     group go to one receiver only, and a receiver gets messages of one channel only
 * @param maxBytes maximum stored size of all deliveries together, see {@link Receive#maxBytes}
 * @param deadLetters tells where to move messages that were received too often, or null to keep delivering them; may block
 * @param visibleSince epoch milliseconds; deliveries that became visible at this time or later may have been committed
 *     after an earlier claim had already passed them. {@link Long#MAX_VALUE} if none is known
 */
public record ClaimRequest(
        Queue queue,
        ConsumerGroup consumerGroup,
        @Nullable Channel channel,
        int[] limits,
        long maxBytes,
        long visibilityTimeoutMillis,
        Supplier<@Nullable DeadLetterTarget> deadLetters,
        long visibleSince) {

    /** The same request, for which more deliveries may have become visible at the given time or later. */
    public ClaimRequest since(long time) {
        return new ClaimRequest(
                queue,
                consumerGroup,
                channel,
                limits,
                maxBytes,
                visibilityTimeoutMillis,
                deadLetters,
                Math.min(time, visibleSince));
    }

    /** The sum of the limits. */
    public int total() {
        int sum = 0;
        for (int limit : limits) {
            sum += limit;
        }
        return sum;
    }

    /**
     * A message that was claimed for this request, with its receipt.
     *
     * @param bucket where its delivery is now
     * @param receiveCount including this receive
     */
    public Delivery delivery(Message message, int bucket, int receiveCount, long firstReceivedAt, long now) {
        Receipt receipt = new Receipt(
                queue.id(),
                consumerGroup.id(),
                bucket,
                now + visibilityTimeoutMillis,
                message.messageGroup() == null ? message.id() : message.sequence(),
                receiveCount,
                now,
                message.sentAt(),
                message.messageGroup());
        return new Delivery(message, receipt, firstReceivedAt);
    }

    /**
     * Whether a claim must delete a message because of its age. One whose last visibility timeout has ended in time is a dead letter
     * since then, however late it moves. All times are epoch milliseconds.
     *
     * @param target as given by {@link #deadLetters}
     * @param receives how often it was received from this queue
     */
    public boolean isExpired(@Nullable DeadLetterTarget target, long sentAt, long visibleAt, int receives, long now) {
        boolean deadLetter = target != null
                && target.onTimeout()
                && receives >= target.maxReceiveCount()
                && sentAt > queue.expiredUntil(visibleAt);
        return sentAt <= queue.expiredUntil(now) && !deadLetter;
    }
}
