package dev.polyqueue.engine.message.search;

/**
 * A summary of one message group of a FIFO queue.
 *
 * @param first the next message, with the beginning of its body and without attributes
 * @param messages the number of messages, up to {@link #MAX_COUNTED}
 * @param readyAt epoch milliseconds until which the group is blocked; in the past if it is not
 * @param cursor the value to pass for the page that begins after this group
 */
public record MessageGroup(String name, FoundMessage first, int messages, long readyAt, long cursor) {

    /** Counting more takes too long. */
    public static final int MAX_COUNTED = 1_000;
}
