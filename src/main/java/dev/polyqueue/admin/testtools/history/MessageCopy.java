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
 * @param last its latest event there, other than those that change no state, such as {@code invokeFailed}
 * @param receives its receive count there
 * @param failure its latest {@code invokeFailed} event there, if any
 * @param late its latest {@code lateDelete} event there, or else its latest {@code lateExtension} event, if any
 * @param wasDeleted whether it has been deleted there. Later events then are those of a duplicate that a fault created
 */
public record MessageCopy(
        EventSource source,
        long arrival,
        MessageEvent last,
        int receives,
        @Nullable MessageEvent failure,
        @Nullable MessageEvent late,
        boolean wasDeleted) {

    /** The state after a message's first event in a source. */
    public static MessageCopy first(EventSource source, MessageEvent event) {
        return new MessageCopy(source, event.number(), event, 0, null, null, false).after(source, event);
    }

    /** @param current the source as the event knows it */
    MessageCopy after(EventSource current, MessageEvent event) {
        EventType type = event.type();
        if (type == EventType.SENT) { // an OCI dead letter that returns starts over
            return new MessageCopy(current, arrival, event, 0, null, null, false);
        }
        boolean isMoreTelling = type == EventType.LATE_DELETE || late == null || late.type() == type;
        return new MessageCopy(
                current,
                arrival,
                type.isRemark() ? last : event,
                event.takesBackReceive() ? Math.max(0, receives - 1) : receives + (type == EventType.RECEIVED ? 1 : 0),
                type == EventType.INVOKE_FAILED ? event : failure,
                type.isLate() && isMoreTelling ? event : late,
                wasDeleted || type == EventType.DELETED);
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
