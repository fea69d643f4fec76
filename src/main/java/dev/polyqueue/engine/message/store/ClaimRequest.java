package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimTrace;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The combined request of the receivers that one claim serves.
 *
 * @param channel the only channel to claim from, or null for any
 * @param onlyNew see {@code Receive.onlyNew}
 * @param limits the maximum number of deliveries for each receiver, each at least 1. The messages of a FIFO message
 *     group all go to one receiver, and each receiver gets messages of one channel only
 * @param consumers the {@linkplain dev.polyqueue.engine.message.Caller#name name} of each receiver
 * @param maxBytes the maximum stored size of all deliveries together, see {@code Receive.maxBytes}
 * @param visibleSince the time, in epoch milliseconds, to which the claim must lower its watermarks, because messages
 *     were committed there after an earlier claim had passed; {@link Long#MAX_VALUE} if there are none
 * @param maxReceives the claim skips the messages that were received this often from their queue
 */
public record ClaimRequest(
        Queue queue,
        ConsumerGroup consumerGroup,
        @Nullable Channel channel,
        boolean onlyNew,
        int[] limits,
        List<String> consumers,
        long maxBytes,
        long visibilityTimeoutMillis,
        long visibleSince,
        int maxReceives) {

    /** The {@link #maxReceives} that skips nothing. */
    public static final int ANY_RECEIVES = Integer.MAX_VALUE;

    /** Returns a copy whose {@link #visibleSince} is no later than the given time. */
    public ClaimRequest since(long time) {
        return new ClaimRequest(
                queue,
                consumerGroup,
                channel,
                onlyNew,
                limits,
                consumers,
                maxBytes,
                visibilityTimeoutMillis,
                Math.min(time, visibleSince),
                maxReceives);
    }

    /** Returns a copy that skips exhausted messages, so that any number of them can wait for their target. */
    public ClaimRequest skippingExhausted(DeadLetterRoute route) {
        return new ClaimRequest(
                queue,
                consumerGroup,
                channel,
                onlyNew,
                limits,
                consumers,
                maxBytes,
                visibilityTimeoutMillis,
                visibleSince,
                route.target().maxReceiveCount());
    }

    /** The sum of the limits. */
    public int total() {
        int sum = 0;
        for (int limit : limits) {
            sum += limit;
        }
        return sum;
    }

    /** The time until which the claim hides a message, in epoch milliseconds. */
    public long hiddenUntil(long sentAt, long now) {
        return queue.hiddenUntil(sentAt, now + visibilityTimeoutMillis);
    }

    /**
     * Whether claiming a message leaves it {@linkplain RowVersion#unconfirmed unconfirmed}. A timeout of 0 has ended by
     * the time of any response, so its dead letter waits for nothing.
     *
     * @param route null if the consumer group has none
     * @param receives how often the message was received from this queue before
     */
    public boolean needsConfirmation(@Nullable DeadLetterRoute route, int receives) {
        return route != null
                && visibilityTimeoutMillis > 0
                && receives + 1 >= route.target().maxReceiveCount();
    }

    /**
     * Builds the delivery and the receipt of a message that was claimed for this request.
     *
     * @param bucket the bucket that the message is in after the claim
     * @param receiveCount the receive count, including this receive
     */
    public Delivery delivery(
            Message message, int bucket, int receiveCount, long firstReceivedAt, long now, ClaimTrace trace) {
        Receipt receipt = new Receipt(
                queue.id(),
                consumerGroup.id(),
                bucket,
                hiddenUntil(message.sentAt(), now),
                message.messageGroup() == null ? message.id() : message.sequence(),
                receiveCount,
                now,
                message.sentAt(),
                message.messageGroup());
        return new Delivery(message, receipt, firstReceivedAt, false, trace);
    }

    /**
     * Whether a message has expired, so that a claim must delete it. A message that became due within its retention
     * period is a dead letter instead, however late it is moved. Times are epoch milliseconds.
     *
     * @param route null if the consumer group has none
     * @param receives how often the message was received from this queue
     */
    public boolean isExpired(@Nullable DeadLetterRoute route, long sentAt, long visibleAt, int receives, long now) {
        boolean deadLetter = route != null
                && route.policy().movesOnTimeout()
                && receives >= route.target().maxReceiveCount()
                && sentAt > queue.expiredUntil(visibleAt);
        return sentAt <= queue.expiredUntil(now) && !deadLetter;
    }
}
