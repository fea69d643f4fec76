package dev.polyqueue.engine.message;

import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import org.jspecify.annotations.Nullable;

/**
 * A request to hide a delivery for a new visibility timeout, counted from now.
 *
 * @param timeoutMillis 0 makes it visible at once
 * @param takesBackReceive see {@link #takeBack}
 * @param trace identifies the receive to take back, if it is known
 * @param end what the message's current attempt records; {@link End#NONE} if only its timeout is to change
 */
public record VisibilityChange(
        Receipt receipt,
        long timeoutMillis,
        boolean takesBackReceive,
        @Nullable ClaimTrace trace,
        End end) {

    /** A consumer's own change. */
    public VisibilityChange(Receipt receipt, long timeoutMillis) {
        this(receipt, timeoutMillis, false, null, timeoutMillis == 0 ? End.RELEASED : End.TIMEOUT_CHANGED);
    }

    /** A change that no consumer has asked for, such as the renewal of a trigger's lease. */
    public static VisibilityChange byServer(Receipt receipt, long timeoutMillis) {
        return new VisibilityChange(receipt, timeoutMillis, false, null, End.NONE);
    }

    /** Releases a message whose receive counts, although its response was not delivered. */
    static VisibilityChange undelivered(Receipt receipt) {
        return new VisibilityChange(receipt, 0, false, null, End.UNDELIVERED);
    }

    /**
     * Makes a message that no consumer has seen visible at once, and undoes its receive and its attempt.
     * That works even after the visibility timeout, and the store repeats it until it commits. It has no timeout,
     * because a hidden message would count as held by the receive before.
     *
     * <p>Request it only once, because the next receive gets the same count, and not together with other changes. With
     * {@link ReceiptRule#LATEST}, it also works if the visibility was changed since the receipt.
     */
    public static VisibilityChange takeBack(Receipt receipt) {
        return new VisibilityChange(receipt, 0, true, null, End.NONE);
    }

    /** Like {@link #takeBack(Receipt)}, but only if nothing has changed the message since this very claim. */
    public static VisibilityChange takeBack(Delivery delivery) {
        return new VisibilityChange(delivery.receipt(), 0, true, delivery.trace(), End.NONE);
    }

    /** The earliest time from which a change without a timeout, requested at the given time, shows the message. */
    public long releasedTo(Queue queue, long requestedAt) {
        // A claim looks behind its watermark only for messages whose receive count is above 0.
        return takesBackInChannel(queue) ? Math.min(receipt.sentAt(), requestedAt) : requestedAt;
    }

    /** Whether this is a take-back that returns the message to its place in a channel, which is its send time. */
    public boolean takesBackInChannel(Queue queue) {
        return takesBackReceive && queue.settings().bucketing() == Bucketing.CHANNEL;
    }
}
