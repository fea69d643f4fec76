package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import org.jspecify.annotations.Nullable;

/**
 * A message that was published to a topic.
 *
 * @param id unique across all topics and queues
 * @param publishedAt epoch milliseconds
 * @param expiresAt epoch milliseconds from which it is no longer pushed
 * @param draft what the publisher sent
 */
public record Publication(long id, long publishedAt, long expiresAt, Draft draft) {

    /**
     * A message to be published, already validated by the dialect.
     *
     * @param body the payload; text is UTF-8
     * @param attributes user and system attributes
     * @param tag tag that subscriptions filter by, or null
     * @param origin URL of the service as the publisher sees it, for links in pushed messages
     * @param confirmation whether it is a message to one subscriber about its subscription, see {@link LockedTopic#confirm}
     */
    public record Draft(
            byte[] body, Attributes attributes, @Nullable String tag, String origin, boolean confirmation) {

        /** A message for the subscribers of a topic. */
        public Draft(byte[] body, Attributes attributes, @Nullable String tag, String origin) {
            this(body, attributes, tag, origin, false);
        }

        /** About how much memory it takes. */
        long bytes() {
            return NewMessage.standard(body, attributes, 0).bytes();
        }
    }
}
