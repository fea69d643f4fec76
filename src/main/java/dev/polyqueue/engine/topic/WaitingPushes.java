package dev.polyqueue.engine.topic;

/**
 * What a subscription still has to get.
 *
 * @param messages how many messages, at most {@link #MAX_COUNTED}
 * @param failures the largest number of failed attempts of one of them
 * @param dueAt when the next attempt begins, in epoch milliseconds
 */
public record WaitingPushes(long subscriptionId, int messages, int failures, long dueAt) {

    /** Counting more would take long. */
    public static final int MAX_COUNTED = 10_000;
}
