package dev.polyqueue.engine.message.search;

/**
 * The messages with the same message group in a FIFO queue.
 *
 * @param first the message that comes next, with the beginning of its body and without attributes
 * @param messages how many there are, up to {@link #MAX_COUNTED}
 * @param cursor where it is in the order of the message groups
 */
public record MessageGroup(String name, FoundMessage first, int messages, long cursor) {

    /** Counting more takes too long. */
    public static final int MAX_COUNTED = 1_000;
}
