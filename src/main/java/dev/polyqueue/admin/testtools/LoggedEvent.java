package dev.polyqueue.admin.testtools;

import dev.polyqueue.admin.testtools.MessageEvent.Type;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event as it is written to an {@link EventLog}. The content of a message is written with its first event only.
 *
 * @param id of the message; 0 if only its sequence number is known
 * @param sequence 0 if unknown
 * @param origin id of the message that this one is a copy of, or 0
 * @param messageGroup empty if there is none
 * @param client empty if there is none
 * @param body null if it was written before, or is unknown
 */
record LoggedEvent(
        long number,
        Type type,
        long time,
        long queueId,
        long id,
        long sequence,
        long origin,
        long visibleAt,
        int receiveCount,
        String client,
        String messageGroup,
        byte @Nullable [] body,
        List<Attribute> attributes) {

    private static final Type[] TYPES = Type.values();

    /** The size of all numbers and lengths. */
    private static final int FIXED_BYTES = 80;

    /** The number of bytes that {@link #write} needs at most. */
    int maxBytes() {
        int bytes = FIXED_BYTES + maxBytes(client) + maxBytes(messageGroup) + (body == null ? 0 : body.length);
        for (Attribute attribute : attributes) {
            bytes += 13 + maxBytes(attribute.name()) + maxBytes(attribute.type()) + attribute.value().length;
        }
        return bytes;
    }

    private static int maxBytes(String text) {
        return 3 * text.length();
    }

    void write(ByteBuffer to) {
        to.putLong(number).put((byte) type.ordinal()).putLong(time).putLong(queueId);
        to.putLong(id).putLong(sequence).putLong(origin).putLong(visibleAt).putInt(receiveCount);
        write(client, to);
        write(messageGroup, to);
        if (body == null) {
            to.putInt(-1);
        } else {
            write(body, to);
        }
        to.putInt(attributes.size());
        for (Attribute attribute : attributes) {
            write(attribute.name(), to);
            write(attribute.type(), to);
            write(attribute.value(), to);
            to.put((byte) (attribute.binary() ? 1 : 0));
        }
    }

    private static void write(String text, ByteBuffer to) {
        write(text.getBytes(StandardCharsets.UTF_8), to);
    }

    private static void write(byte[] bytes, ByteBuffer to) {
        to.putInt(bytes.length).put(bytes);
    }

    /** Reads everything in the order in which it was written. */
    static LoggedEvent read(ByteBuffer from) {
        return new LoggedEvent(
                from.getLong(),
                TYPES[from.get()],
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getInt(),
                text(from),
                text(from),
                bytes(from),
                attributes(from));
    }

    private static List<Attribute> attributes(ByteBuffer from) {
        int count = from.getInt();
        List<Attribute> attributes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            attributes.add(new Attribute(text(from), text(from), Objects.requireNonNull(bytes(from)), from.get() == 1));
        }
        return attributes;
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

    Attributes content() {
        return new Attributes(attributes, Map.of());
    }
}
