package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of the column {@code delivery.bucket}. A bucket is a part of a consumer group's messages that claims read
 * on its own, in the order in which the messages become visible. The queue's {@link Bucketing} says which buckets it
 * uses:
 *
 * <ul>
 *   <li>{@code RECEIVE_STATE} (SQS): {@link #DEFAULT}, {@link #RECEIVED}, {@link #GROUPED} and
 *       {@link #GROUPED_RECEIVED}.
 *   <li>{@code PRIORITY} (MNS): the message's priority, from 1 to {@link #MAX_PRIORITY}.
 *   <li>{@code CHANNEL} (OCI): a hash of the channel's name, or {@link #DEFAULT} for a message without a channel.
 * </ul>
 *
 * <p>FIFO queues have no buckets. Their positions contain {@link #DEFAULT}, and so do their receipts, except that a
 * channel's receipt has its hash, which tells whose receivers to wake.
 */
public final class Buckets {

    /**
     * Messages without a priority or a channel. In SQS, only those without a message group that were never received.
     */
    public static final int DEFAULT = 0;

    /**
     * SQS messages that have been received, even if the receive was taken back. Claims read them first, because they
     * are older than the new ones.
     */
    public static final int RECEIVED = -1;

    /** Replaces {@link #DEFAULT} for SQS messages with a message group, which make the queue a fair queue. */
    public static final int GROUPED = -2;

    /** Replaces {@link #RECEIVED} for SQS messages with a message group. */
    public static final int GROUPED_RECEIVED = -3;

    /** The highest priority number. Claims read its bucket last. */
    public static final int MAX_PRIORITY = 16;

    private Buckets() {}

    /** Whether a bucket of an SQS queue holds the messages that were never received. */
    public static boolean isNeverReceived(int bucket) {
        return bucket == DEFAULT || bucket == GROUPED;
    }

    /** Returns the bucket to which a receive moves a message. Priorities and channels keep their messages. */
    public static int afterReceive(Bucketing bucketing, int bucket) {
        if (bucketing != Bucketing.RECEIVE_STATE) {
            return bucket;
        }
        return bucket == GROUPED || bucket == GROUPED_RECEIVED ? GROUPED_RECEIVED : RECEIVED;
    }

    /** Returns the priority of a stored message, or 0 if it has none. */
    public static int priority(int bucket, @Nullable String channel) {
        return channel == null ? Math.max(bucket, DEFAULT) : 0;
    }
}
