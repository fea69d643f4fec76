package dev.polyqueue.engine.topic;

import org.jspecify.annotations.Nullable;

/**
 * A subscription to the messages of a topic.
 *
 * @param id unique and never reused
 * @param name unique within its topic
 * @param format format of the pushed messages, in the dialect's terms
 * @param createdAt epoch milliseconds
 * @param modifiedAt epoch milliseconds of the last change of the definition
 */
public record Subscription(
        long id,
        String name,
        Endpoint endpoint,
        String format,
        Definition definition,
        long createdAt,
        long modifiedAt) {

    /**
     * The part that the subscriber may change.
     *
     * @param retry when a push that was not accepted is retried
     * @param tag the only tag of interest, or null for every message
     * @param deadLetterQueue name of the queue that gets a message when there are no more retries, in the same dialect,
     *     account and region as the topic; null to drop the message
     */
    public record Definition(
            RetrySchedule retry,
            @Nullable String tag,
            @Nullable String deadLetterQueue) {

        /** A definition without a dead-letter queue. */
        public Definition(RetrySchedule retry, @Nullable String tag) {
            this(retry, tag, null);
        }

        public Definition withDeadLetterQueue(@Nullable String queue) {
            return new Definition(retry, tag, queue);
        }
    }

    /** A subscription to be added to a topic. */
    public record Draft(String name, Endpoint endpoint, String format, Definition definition) {

        public Draft withDeadLetterQueue(@Nullable String queue) {
            return new Draft(name, endpoint, format, definition.withDeadLetterQueue(queue));
        }
    }

    /** Whether a message with the given tag, or without a tag if null, is pushed to it. */
    public boolean wants(@Nullable String messageTag) {
        return definition.tag() == null || definition.tag().equals(messageTag);
    }

    /**
     * The destination of a subscription's messages.
     *
     * @param address as given by the subscriber
     * @param queue name of the subscribed queue, in the same dialect, account and region as the topic; null for an external
     *     endpoint
     */
    public record Endpoint(String address, @Nullable String queue) {

        /** An external endpoint, reached through a {@link dev.polyqueue.engine.topic.PushSender}. */
        public static Endpoint outside(String address) {
            return new Endpoint(address, null);
        }
    }
}
