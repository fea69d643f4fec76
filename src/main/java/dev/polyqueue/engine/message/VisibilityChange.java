package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;

/**
 * A request to hide a delivery for a new visibility timeout, counted from now.
 *
 * @param timeoutMillis 0 makes it visible at once
 * @param takesBackReceive see {@link #takeBack}
 */
public record VisibilityChange(Receipt receipt, long timeoutMillis, boolean takesBackReceive) {

    public VisibilityChange(Receipt receipt, long timeoutMillis) {
        this(receipt, timeoutMillis, false);
    }

    /**
     * Makes a message that no consumer has seen visible at once, and restores its receive count and first receive time.
     * Must be used with {@link ReceiptRule#ONCE}, because the next receive gets the same count. It has no timeout,
     * because a hidden message would count as held by the receive before.
     */
    public static VisibilityChange takeBack(Receipt receipt) {
        return new VisibilityChange(receipt, 0, true);
    }

    /** Whether this is a take-back that returns the message to its place in a channel, which is its send time. */
    public boolean takesBackInChannel(Queue queue) {
        return takesBackReceive && queue.settings().bucketing() == Bucketing.CHANNEL;
    }
}
