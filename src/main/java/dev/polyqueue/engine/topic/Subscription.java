package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.QueueKey;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
     * @param deadLetterQueue name of the queue that gets a message when there are no more retries; null to drop the
     *     message. See {@link Topic#deadLetterQueueOf}
     * @param deadLetterLocation null for that of the topic
     * @param attributes values that only the dialect interprets, stored and returned unchanged
     * @param expiresAt epoch milliseconds of the account's clock at which it expires, and is soon removed; null for never
     */
    public record Definition(
            RetrySchedule retry,
            @Nullable String tag,
            @Nullable String deadLetterQueue,
            @Nullable Location deadLetterLocation,
            Map<String, String> attributes,
            @Nullable Long expiresAt) {

        public Definition {
            attributes = Map.copyOf(attributes);
        }

        /** A definition without a dead-letter queue and attributes. */
        public Definition(RetrySchedule retry, @Nullable String tag) {
            this(retry, tag, null, null, Map.of(), null);
        }

        /** A definition that leaves filters and retries to the dialect's {@link PushSender}. */
        public static Definition of(Map<String, String> attributes, @Nullable QueueKey deadLetterQueue) {
            String name = deadLetterQueue == null ? null : deadLetterQueue.name();
            Location location = deadLetterQueue == null ? null : Location.of(deadLetterQueue);
            return new Definition(RetrySchedule.NONE, null, name, location, attributes, null);
        }

        public Definition withAttributes(Map<String, String> newAttributes) {
            return new Definition(retry, tag, deadLetterQueue, deadLetterLocation, newAttributes, expiresAt);
        }

        public Definition withExpiry(@Nullable Long time) {
            return new Definition(retry, tag, deadLetterQueue, deadLetterLocation, attributes, time);
        }

        /** A copy with a dead-letter queue in the account and region of the topic, or with none. */
        public Definition withDeadLetterQueue(@Nullable String queue) {
            return new Definition(retry, tag, queue, null, attributes, expiresAt);
        }
    }

    /** The account and region of a queue. Its dialect is that of the topic. */
    public record Location(String account, String region) {

        static Location of(QueueKey queue) {
            return new Location(queue.account(), queue.region());
        }
    }

    /** A subscription to be added to a topic. */
    public record Draft(String name, Endpoint endpoint, String format, Definition definition) {

        public Draft withDeadLetterQueue(@Nullable String queue) {
            return new Draft(name, endpoint, format, definition.withDeadLetterQueue(queue));
        }
    }

    /** @param now epoch milliseconds of the clock of the topic's account */
    public boolean hasExpired(long now) {
        Long expiresAt = definition.expiresAt();
        return expiresAt != null && expiresAt <= now;
    }

    /** Whether a message with the given tag, or without a tag if null, is pushed to it. */
    public boolean wants(@Nullable String messageTag) {
        return definition.tag() == null || definition.tag().equals(messageTag);
    }

    /**
     * The destination of a subscription's messages.
     *
     * @param address as given by the subscriber
     * @param queue name of the subscribed queue; null for an external endpoint. See {@link Topic#queueOf}
     * @param location of that queue; null for that of the topic
     */
    public record Endpoint(
            String address,
            @Nullable String queue,
            @Nullable Location location) {

        private static final Pattern URL_HOST = Pattern.compile("[^:/]+://(?:[^/?#]*@)?(\\[[^]]*]|[^:/?#]*)");

        /** A queue in the account and region of the topic, or an external endpoint if null. */
        public Endpoint(String address, @Nullable String queue) {
            this(address, queue, null);
        }

        /** A queue in any account and region. */
        public static Endpoint of(String address, QueueKey queue) {
            return new Endpoint(address, queue.name(), Location.of(queue));
        }

        /** An external endpoint, reached through a {@link dev.polyqueue.engine.topic.PushSender}. */
        public static Endpoint outside(String address) {
            return new Endpoint(address, null);
        }

        /** The host of a URL in lower case, without the port; any other address as it is. */
        String host() {
            Matcher url = URL_HOST.matcher(address);
            return url.lookingAt() ? url.group(1).toLowerCase(Locale.ROOT) : address;
        }
    }
}
