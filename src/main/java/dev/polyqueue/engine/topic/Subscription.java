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
 * @param format the API's name for the format of pushed messages
 * @param createdAt epoch milliseconds
 * @param modifiedAt when the definition last changed, in epoch milliseconds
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
     * The part of a subscription that the subscriber may change.
     *
     * @param retry the retry schedule for failed pushes
     * @param tag only messages with this tag are pushed; null for all messages
     * @param deadLetterQueue the name of the queue that gets a message after the last retry; null to drop the message.
     *     See {@link Topic#deadLetterQueueOf}
     * @param deadLetterLocation that queue's account and region; null if they are the topic's
     * @param attributes values that only the API interprets, stored and returned unchanged
     * @param expiresAt when the subscription expires, in epoch milliseconds of the account's clock; null for never. It
     *     is removed soon afterwards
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

        /** A definition with no dead-letter queue and no attributes. */
        public Definition(RetrySchedule retry, @Nullable String tag) {
            this(retry, tag, null, null, Map.of(), null);
        }

        /** A definition that leaves filters and retries to the API's {@link PushSender}. */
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

        /** Returns a copy with the given dead-letter queue in the topic's account and region, or with none if null. */
        public Definition withDeadLetterQueue(@Nullable String queue) {
            return new Definition(retry, tag, queue, null, attributes, expiresAt);
        }
    }

    /** The account and region of a queue. Its provider is always the topic's. */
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

    /** @param now the time of the topic's account, in epoch milliseconds */
    public boolean hasExpired(long now) {
        Long expiresAt = definition.expiresAt();
        return expiresAt != null && expiresAt <= now;
    }

    /** Whether the subscription's tag filter matches a message's tag, which is null if the message has none. */
    public boolean wants(@Nullable String messageTag) {
        return definition.tag() == null || definition.tag().equals(messageTag);
    }

    /**
     * The destination of a subscription's messages.
     *
     * @param address as given by the subscriber
     * @param queue the name of the subscribed queue; null for an external endpoint. See {@link Topic#queueOf}
     * @param location that queue's account and region; null if they are the topic's
     */
    public record Endpoint(
            String address,
            @Nullable String queue,
            @Nullable Location location) {

        private static final Pattern URL_HOST = Pattern.compile("[^:/]+://(?:[^/?#]*@)?(\\[[^]]*]|[^:/?#]*)");

        /** A queue in the topic's account and region, or an external endpoint if {@code queue} is null. */
        public Endpoint(String address, @Nullable String queue) {
            this(address, queue, null);
        }

        /** A queue in any account and region. */
        public static Endpoint of(String address, QueueKey queue) {
            return new Endpoint(address, queue.name(), Location.of(queue));
        }

        /** An external endpoint, reached through a {@link dev.polyqueue.engine.topic.PushSender}. */
        public static Endpoint external(String address) {
            return new Endpoint(address, null);
        }

        /**
         * The URL's host in lower case, without the port. External addresses that have only a scheme, such as ARNs, may
         * all lead to one machine, so the scheme stands for their host. Any other address is returned unchanged.
         */
        String host() {
            Matcher url = URL_HOST.matcher(address);
            if (url.lookingAt()) {
                return url.group(1).toLowerCase(Locale.ROOT);
            }
            int colon = address.indexOf(':');
            return queue == null && colon > 0 ? address.substring(0, colon + 1) : address;
        }
    }
}
