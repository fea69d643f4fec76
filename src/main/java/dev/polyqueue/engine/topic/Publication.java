package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import org.jspecify.annotations.Nullable;

/**
 * A message that was published to a topic.
 *
 * @param id unique across all topics and queues
 * @param publishedAt epoch milliseconds
 * @param expiresAt when push attempts stop, in epoch milliseconds
 * @param draft the content as the publisher sent it
 */
public record Publication(long id, long publishedAt, long expiresAt, Draft draft) {

    /**
     * A message to be published, already validated by the API.
     *
     * @param body the payload; text is UTF-8
     * @param attributes user and system attributes
     * @param tag the tag that subscriptions filter by, or null
     * @param origin the server's URL as the publisher sees it, for links in pushed messages
     * @param confirmation whether it tells one subscriber about its subscription; see {@link LockedTopic#confirm}
     */
    public record Draft(
            byte[] body, Attributes attributes, @Nullable String tag, String origin, boolean confirmation) {

        /** A message for the subscribers of a topic. */
        public Draft(byte[] body, Attributes attributes, @Nullable String tag, String origin) {
            this(body, attributes, tag, origin, false);
        }

        /** The message's approximate size in memory. */
        long bytes() {
            return NewMessage.standard(body, attributes, 0).bytes();
        }
    }
}
