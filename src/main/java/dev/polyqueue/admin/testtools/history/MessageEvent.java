package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.engine.topic.Subscription;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a message.
 *
 * @param number increases with every event on this server; all events of one purge share a number
 * @param time epoch milliseconds of the account's clock
 * @param visibleAt when the message becomes visible, in epoch milliseconds; 0 if not applicable
 * @param attempts the receive count, or the number of push attempts
 * @param detail the receiving client's address, the reason for a failed push, or a skipped message's tag; otherwise
 *     null
 */
public record MessageEvent(
        long number,
        EventType type,
        long time,
        EventSource source,
        TracedMessage message,
        long visibleAt,
        int attempts,
        @Nullable String detail) {

    /**
     * Limits a {@code skipped} event to the matching subscriptions, possibly none. Other events are returned unchanged.
     */
    public MessageEvent narrowedTo(Predicate<Subscription> wanted) {
        if (type != EventType.SKIPPED || !(source instanceof InTopic in)) {
            return this;
        }
        InTopic some = new InTopic(
                in.topic(), in.subscriptions().stream().filter(wanted).toList());
        return new MessageEvent(number, type, time, some, message, visibleAt, attempts, detail);
    }
}
