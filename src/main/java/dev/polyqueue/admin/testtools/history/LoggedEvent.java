package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event as it is written to an {@link EventLog}. A message's content is written only with its first event.
 *
 * @param detail empty if there is none
 * @see MessageEvent
 */
record LoggedEvent(
        EventType type,
        long time,
        EventSource source,
        LoggedMessage message,
        long visibleAt,
        int attempts,
        String detail) {

    private static final EventType[] TYPES = EventType.values();

    /** An upper bound for the size of an event's fixed-size fields and length prefixes. */
    private static final int FIXED_BYTES = 72;

    /**
     * The message of an event.
     *
     * @param id 0 if only its sequence number is known
     * @param sequence 0 if unknown
     * @param origin the ID of the message that this one was copied from, or 0
     * @param messageGroup empty if there is none
     * @param body null if it was already written, or is unknown
     */
    record LoggedMessage(
            long id, long sequence, long origin, String messageGroup, byte @Nullable [] body, Attributes attributes) {

        /** A message of which only the ID is known. */
        LoggedMessage(long id) {
            this(id, 0, 0, "", null, Attributes.NONE);
        }
    }

    /** An event that has no details. */
    LoggedEvent(EventType type, long time, EventSource source, LoggedMessage message) {
        this(type, time, source, message, 0, 0, "");
    }

    LoggedEvent withoutContent() {
        LoggedMessage known = new LoggedMessage(
                message.id, message.sequence, message.origin, message.messageGroup, null, Attributes.NONE);
        return new LoggedEvent(type, time, source, known, visibleAt, attempts, detail);
    }

    /** An upper bound for the number of bytes that {@link #write} needs. */
    int maxBytes() {
        int bytes = FIXED_BYTES + maxBytes(detail) + maxBytes(message.messageGroup);
        for (Attribute attribute : message.attributes.user()) {
            bytes += 13 + maxBytes(attribute.name()) + maxBytes(attribute.type()) + attribute.value().length;
        }
        for (Map.Entry<String, String> entry : message.attributes.system().entrySet()) {
            bytes += 8 + maxBytes(entry.getKey()) + maxBytes(entry.getValue());
        }
        return bytes + (message.body == null ? 0 : message.body.length);
    }

    /** @param sourceIndex the position of the event's source in the chunk's source list */
    void write(ByteBuffer to, int sourceIndex) {
        to.put((byte) type.ordinal()).putLong(time).putInt(sourceIndex);
        to.putLong(message.id).putLong(message.sequence).putLong(message.origin);
        write(message.messageGroup, to);
        if (message.body == null) {
            to.putInt(-1);
        } else {
            write(message.body, to);
        }
        to.putInt(message.attributes.user().size());
        for (Attribute attribute : message.attributes.user()) {
            write(attribute.name(), to);
            write(attribute.type(), to);
            write(attribute.value(), to);
            to.put((byte) (attribute.binary() ? 1 : 0));
        }
        to.putInt(message.attributes.system().size());
        message.attributes.system().forEach((name, value) -> {
            write(name, to);
            write(value, to);
        });
        to.putLong(visibleAt).putInt(attempts);
        write(detail, to);
    }

    /** Reads an event. The arguments must stay in the order in which {@link #write} writes the fields. */
    static LoggedEvent read(ByteBuffer from, List<EventSource> sources) {
        return new LoggedEvent(
                TYPES[from.get()],
                from.getLong(),
                sources.get(from.getInt()),
                new LoggedMessage(
                        from.getLong(), from.getLong(), from.getLong(), text(from), bytes(from), attributes(from)),
                from.getLong(),
                from.getInt(),
                text(from));
    }

    private static int maxBytes(String text) {
        return 3 * text.length();
    }

    private static void write(String text, ByteBuffer to) {
        write(text.getBytes(StandardCharsets.UTF_8), to);
    }

    private static void write(byte[] bytes, ByteBuffer to) {
        to.putInt(bytes.length).put(bytes);
    }

    private static Attributes attributes(ByteBuffer from) {
        int count = from.getInt();
        List<Attribute> attributes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            attributes.add(new Attribute(text(from), text(from), Objects.requireNonNull(bytes(from)), from.get() == 1));
        }
        Map<String, String> system = new HashMap<>();
        for (int left = from.getInt(); left > 0; left--) {
            system.put(text(from), text(from));
        }
        return new Attributes(attributes, system);
    }

    private static String text(ByteBuffer from) {
        return new String(Objects.requireNonNull(bytes(from)), StandardCharsets.UTF_8);
    }

    private static byte @Nullable [] bytes(ByteBuffer from) {
        int length = from.getInt();
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }
}
