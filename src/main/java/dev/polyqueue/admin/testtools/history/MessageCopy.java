package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state of a message in one consumer group of a queue, or for one subscription of a topic.
 *
 * @param arrival the number of its first event there
 * @param last its latest event there
 * @param receives its receive count there
 */
public record MessageCopy(EventSource source, long arrival, MessageEvent last, int receives) {

    private static final Set<EventType> HIDING =
            Set.of(EventType.RECEIVED, EventType.EXTENDED, EventType.INVOKE_FAILED);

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
        return HIDING.contains(last.type()) && last.visibleAt() > now;
    }
}
