package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventLog.Chunk;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.LoggedEvent.LoggedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads an {@link EventLog} incrementally, and links the events of each message to one {@link TracedMessage}. */
final class EventReader {

    /** Identifies a message in a FIFO queue the way its receipts do. */
    private record FifoName(@Nullable String messageGroup, long sequence) {}

    private final ArrayDeque<MessageEvent> events = new ArrayDeque<>();

    /** Keyed by message ID and, for FIFO queues, also by {@link FifoName}. */
    private Map<Object, TracedMessage> messages = new HashMap<>();

    private PendingMessages pending = new PendingMessages();
    private @Nullable Chunk current;
    private int position;

    /** Reads the unread part of the chunks, and returns the events after the given number. */
    synchronized List<MessageEvent> read(List<Chunk> chunks, long after) {
        for (Chunk chunk : chunks) {
            if (current == null || chunk.firstNumber() > current.firstNumber()) {
                current = chunk;
                position = 0;
                if (chunk.followsReset()) {
                    messages = new HashMap<>(); // clearing takes as long as the map once was large
                    pending = new PendingMessages();
                }
            }
            if (chunk == current) {
                position = chunk.read(position, this::add);
            }
        }
        while (!chunks.isEmpty()
                && !events.isEmpty()
                && events.element().number() < chunks.getFirst().firstNumber()) {
            forget(events.remove());
        }
        List<MessageEvent> found = new ArrayList<>();
        for (MessageEvent event : events.reversed()) {
            if (event.number() <= after) {
                break;
            }
            found.add(event);
        }
        return found.reversed();
    }

    private void add(LoggedEvent logged, long number) {
        if (logged.type() == EventType.PURGED && logged.message().id() == 0) { // logged once for all messages
            pending.in((InQueue) logged.source()).stream()
                    .sorted(Comparator.comparingLong(TracedMessage::id))
                    .forEach(message -> addToPendingCopies(number, logged, message));
            return;
        }
        TracedMessage message = message(logged);
        boolean isForAllGroups = logged.type() == EventType.EXPIRED || logged.type() == EventType.PURGED;
        if (isForAllGroups && !message.copies().isEmpty()) {
            addToPendingCopies(number, logged, message);
        } else {
            add(number, logged, logged.source(), message);
        }
    }

    private void addToPendingCopies(long number, LoggedEvent logged, TracedMessage message) {
        for (InQueue source : ((InQueue) logged.source()).split()) {
            if (pending.contains(source, message)) {
                add(number, logged, source, message);
            }
        }
    }

    private void add(long number, LoggedEvent logged, EventSource source, TracedMessage message) {
        MessageEvent event = new MessageEvent(
                number,
                logged.type(),
                logged.time(),
                source,
                message,
                logged.visibleAt(),
                logged.attempts(),
                logged.detail().isEmpty() ? null : logged.detail());
        message.add(event);
        events.add(event);
        pending.update(event);
    }

    private TracedMessage message(LoggedEvent event) {
        LoggedMessage logged = event.message();
        String messageGroup = logged.messageGroup().isEmpty() ? null : logged.messageGroup();
        if (event.type() == EventType.DEDUPLICATED) { // it has the original's ID, but its own content
            return new TracedMessage(logged.id(), messageGroup, logged.body(), logged.attributes());
        }
        FifoName name = new FifoName(messageGroup, logged.sequence());
        TracedMessage message = messages.get(logged.id() == 0 ? name : logged.id());
        if (message == null || message.body() == null && logged.body() != null) {
            TracedMessage origin = logged.origin() == 0 ? null : messages.get(logged.origin());
            message = origin == null
                    ? new TracedMessage(logged.id(), messageGroup, logged.body(), logged.attributes())
                    : new TracedMessage(logged.id(), origin.messageGroup(), origin.body(), origin.attributes());
            if (logged.id() != 0) {
                messages.put(logged.id(), message);
            }
        }
        if (logged.sequence() != 0) { // a moved message gets a new sequence number
            messages.remove(new FifoName(messageGroup, message.sequence()), message);
            message.sequence(logged.sequence());
            messages.put(name, message);
        }
        return message;
    }

    private void forget(MessageEvent oldest) {
        pending.forget(oldest);
        TracedMessage message = oldest.message();
        if (message.forgetOldest()) {
            messages.remove(message.id(), message);
            messages.remove(new FifoName(message.messageGroup(), message.sequence()), message);
        }
    }
}
