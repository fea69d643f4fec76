package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A message in one consumer group of a queue, or on its way to one subscription of a topic.
 *
 * @param arrival the number of its first event there
 * @param last the latest event of the message there
 * @param receives how often it was received there
 */
public record MessageCopy(EventSource source, long arrival, MessageEvent last, int receives) {

    /** The copies of all messages that the events are about, as they are now. */
    public static List<MessageCopy> of(List<MessageEvent> events) {
        return events.stream()
                .map(MessageEvent::message)
                .distinct()
                .flatMap(message -> message.copies().stream())
                .toList();
    }

    /** Those of them that are in certain consumer groups or subscriptions. */
    public static List<MessageCopy> in(List<EventSource> sources, List<MessageEvent> events) {
        Set<Object> wanted = sources.stream().map(EventSource::identity).collect(Collectors.toSet());
        return of(events).stream()
                .filter(copy -> wanted.contains(copy.source.identity()))
                .toList();
    }

    TracedMessage message() {
        return last.message();
    }

    /** Whether it is still to be consumed or pushed. */
    public boolean isPending() {
        return !last.type().isEnd()
                && !(source instanceof InTopic topic && topic.subscriptions().isEmpty());
    }

    /** @param now epoch milliseconds of the clock of the account */
    public boolean isInFlight(long now) {
        return (last.type() == EventType.RECEIVED || last.type() == EventType.EXTENDED) && last.visibleAt() > now;
    }
}
