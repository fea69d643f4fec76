package dev.polyqueue.engine.message;

/**
 * The number of messages of a consumer group.
 *
 * @param visible messages that can be received now
 * @param inFlight messages that were received and are still hidden
 * @param delayed messages that were never received and are still hidden
 */
public record MessageCounts(long visible, long inFlight, long delayed) {

    /** A message group of a fair queue is noisy only if it has at least this many messages in flight. */
    public static final int NOISY_MESSAGES = 30;

    /** A noisy message group also has more than one in this many of the queue's messages in flight. */
    public static final int NOISY_ONE_IN = 10;

    public static final MessageCounts NONE = new MessageCounts(0, 0, 0);
}
