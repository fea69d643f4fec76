package dev.polyqueue.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message to publish from the console. The topic's API decides which fields are required.
 *
 * @param subject only in SNS
 * @param tag only in MNS, where subscriptions filter by it
 * @param deduplicationId only for SNS FIFO topics
 */
public record TopicMessage(
        @Nullable String body,
        @Nullable List<OutgoingMessage.Attribute> attributes,
        @Nullable String subject,
        @Nullable String tag,
        @Nullable String messageGroup,
        @Nullable String deduplicationId) {

    /** The part that a message for a queue has too. */
    public OutgoingMessage content() {
        return new OutgoingMessage(body, attributes, null, null, null, messageGroup, deduplicationId, null);
    }
}
