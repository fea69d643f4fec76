package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a message in one consumer group of a queue, or for one subscription of a topic.
 *
 * @param arrival the number of its first event there
 * @param last its latest event there, other than {@code invokeFailed}, which changes no state
 * @param receives its receive count there
 * @param failure its latest {@code invokeFailed} event there, if any
 */
public record MessageCopy(
        EventSource source,
        long arrival,
        MessageEvent last,
        int receives,
        @Nullable MessageEvent failure) {

    /** The state after a message's first event in a source. */
    public static MessageCopy first(EventSource source, MessageEvent event) {
        return new MessageCopy(source, event.number(), event, 0, null).after(source, event);
    }

    /** @param current the source as the event knows it */
    MessageCopy after(EventSource current, MessageEvent event) {
        if (event.takesBackReceive()) {
            return new MessageCopy(current, arrival, event, Math.max(0, receives - 1), failure);
        }
        return event.type() == EventType.INVOKE_FAILED
                ? new MessageCopy(current, arrival, last, receives, event)
                : new MessageCopy(
                        current, arrival, event, receives + (event.type() == EventType.RECEIVED ? 1 : 0), failure);
    }

    /** Returns the current state of every copy of the messages that the events refer to. */
    public static List<MessageCopy> of(List<MessageEvent> events) {
        return events.stream()
                .map(MessageEvent::message)
                .distinct()
                .flatMap(message -> message.copies().stream())
                .toList();
    }

    /** Like {@link #of}, limited to the given consumer groups or subscriptions. */
    public static List<MessageCopy> in(List<EventSource> sources, List<MessageEvent> events) {
        Set<Object> wanted = sources.stream().map(EventSource::identity).collect(Collectors.toSet());
        return of(events).stream()
                .filter(copy -> wanted.contains(copy.source.identity()))
                .toList();
    }

    TracedMessage message() {
        return last.message();
    }

    /** Whether the message still has to be consumed or pushed. */
    public boolean isPending() {
        return !last.type().isEnd()
                && !(source instanceof InTopic topic && topic.subscriptions().isEmpty());
    }

    /** @param now the account's time, in epoch milliseconds */
    public boolean isInFlight(long now) {
        return (last.type() == EventType.RECEIVED || last.type() == EventType.EXTENDED) && last.visibleAt() > now;
    }
}
