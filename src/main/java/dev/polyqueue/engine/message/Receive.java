package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A request to receive messages.
 *
 * @param channel the only channel to receive from, or null for any
 * @param limit the maximum number of messages, at least 1
 * @param maxBytes the maximum stored size of their bodies and attributes. It must be at least twice
 *     the size of the largest message, and the same for all receives of a queue
 * @param visibilityTimeoutMillis how long the messages stay hidden from other receivers
 * @param waitMillis how long to wait for the first message; 0 for no wait
 * @param caller the client. After a wait, messages are claimed only if it is still connected
 * @param attemptId on FIFO queues, a receive with the same ID returns the same messages for five minutes; else null
 * @param onlyNew on SQS standard queues, whether to leave out the messages that have been received before
 */
public record Receive(
        Queue queue,
        ConsumerGroup consumerGroup,
        @Nullable Channel channel,
        int limit,
        long maxBytes,
        long visibilityTimeoutMillis,
        long waitMillis,
        Caller caller,
        @Nullable String attemptId,
        boolean onlyNew) {

    /** For {@code maxBytes}: only the number of messages is limited. */
    public static final long ANY_SIZE = Long.MAX_VALUE;

    /** A receive of new and redelivered messages. */
    public Receive(
            Queue queue,
            ConsumerGroup consumerGroup,
            @Nullable Channel channel,
            int limit,
            long maxBytes,
            long visibilityTimeoutMillis,
            long waitMillis,
            Caller caller,
            @Nullable String attemptId) {
        this(
                queue,
                consumerGroup,
                channel,
                limit,
                maxBytes,
                visibilityTimeoutMillis,
                waitMillis,
                caller,
                attemptId,
                false);
    }

    /** A receive from any channel, of any size. */
    public Receive(
            Queue queue,
            ConsumerGroup consumerGroup,
            int limit,
            long visibilityTimeoutMillis,
            long waitMillis,
            Caller caller,
            @Nullable String attemptId) {
        this(queue, consumerGroup, null, limit, ANY_SIZE, visibilityTimeoutMillis, waitMillis, caller, attemptId);
    }

    /** Returns a copy that does not wait, with another visibility timeout. */
    public Receive again(long timeoutMillis) {
        return new Receive(
                queue, consumerGroup, channel, limit, maxBytes, timeoutMillis, 0, caller, attemptId, onlyNew);
    }

    /** Whether its result is stored under its attempt ID before it is handed out. */
    public boolean isRemembered() {
        return attemptId != null && queue.isFifo();
    }
}
