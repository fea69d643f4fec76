package dev.polyqueue.engine.topic;

/**
 * A summary of a subscription's pending pushes.
 *
 * @param messages their number, capped at {@link #MAX_COUNTED}
 * @param failures the highest number of failed attempts among them
 * @param dueAt when the next attempt is due, in epoch milliseconds
 */
public record WaitingPushes(long subscriptionId, int messages, int failures, long dueAt) {

    /** Counting stops here, to keep the query fast. */
    public static final int MAX_COUNTED = 10_000;
}
