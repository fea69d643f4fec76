package dev.polyqueue.engine.queue;

import org.jspecify.annotations.Nullable;

/**
 * Holds back the deliveries of a queue or a consumer group. Sends, settlements and retention are not affected.
 *
 * @param consumerGroup the name of a consumer group or dead-letter group; null for the whole queue
 * @param until epoch milliseconds on the account's clock, or {@link #UNTIL_RESUMED}
 */
public record Pause(@Nullable String consumerGroup, long until) {

    public static final long UNTIL_RESUMED = Long.MAX_VALUE;

    /** The end of a pause that never began, or was resumed. */
    public static final long NONE = 0;

    /** A queue's pause leaves out its dead-letter groups, which clients see as separate queues. */
    public boolean covers(ConsumerGroup group) {
        return consumerGroup == null ? !group.isDeadLetterGroup() : consumerGroup.equals(group.name());
    }

    public boolean isTimed() {
        return until != UNTIL_RESUMED;
    }
}
