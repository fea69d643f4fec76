package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.engine.message.Attributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message and its events, which all refer to this one instance. One thread at a time may add events while others
 * read.
 */
public final class TracedMessage {

    /** A generous estimate for a message or an event, without the message's content. */
    private static final int OBJECT_BYTES = 200;

    private final long id;
    private final @Nullable String messageGroup;
    private final byte @Nullable [] body;
    private final Attributes attributes;
    private final Deque<MessageEvent> events = new ArrayDeque<>(4);
    private long sequence;

    /**
     * @param id 0 if only the sequence number is known
     * @param body null if unknown
     */
    TracedMessage(long id, @Nullable String messageGroup, byte @Nullable [] body, Attributes attributes) {
        this.id = id;
        this.messageGroup = messageGroup;
        this.body = body;
        this.attributes = attributes;
    }

    long id() {
        return id;
    }

    /** Its sequence number in the FIFO queue where it was last seen; 0 if unknown. */
    long sequence() {
        return sequence;
    }

    void sequence(long number) {
        sequence = number;
    }

    @Nullable
    public String messageGroup() {
        return messageGroup;
    }

    public byte @Nullable [] body() {
        return body;
    }

    public Attributes attributes() {
        return attributes;
    }

    /** The approximate heap that this message and its events take. */
    public synchronized long heapBytes() {
        return (body == null ? 0 : body.length) + attributes.valueBytes() + (events.size() + 1L) * OBJECT_BYTES;
    }

    synchronized void add(MessageEvent event) {
        events.add(event);
    }

    /** Removes its oldest event, and returns whether none is left. */
    synchronized boolean forgetOldest() {
        events.remove();
        return events.isEmpty();
    }

    /** Returns the message's state in each consumer group or subscription that it has reached, in order of arrival. */
    synchronized List<MessageCopy> copies() {
        Map<Object, MessageCopy> copies = new LinkedHashMap<>();
        for (MessageEvent event : events) {
            if (event.type() != EventType.DEDUPLICATED && !event.isNotSelected()) {
                for (EventSource source : event.source().split()) {
                    copies.compute(
                            source.identity(),
                            (_, before) ->
                                    before == null ? MessageCopy.first(source, event) : before.after(source, event));
                }
            }
        }
        return List.copyOf(copies.values());
    }
}
