package dev.polyqueue.engine.message;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a message.
 *
 * @param user the attributes that the sender attached, in the order sent
 * @param system values that the API maintains, such as the sender's ID or a trace header
 * @param replayOf null unless the message is a replay. No API shows it
 */
public record Attributes(
        List<Attribute> user,
        Map<String, String> system,
        @Nullable ReplayOrigin replayOf) {

    public static final Attributes NONE = new Attributes(List.of(), Map.of());

    public Attributes {
        user = List.copyOf(user);
        system = Map.copyOf(system);
    }

    public Attributes(List<Attribute> user, Map<String, String> system) {
        this(user, system, null);
    }

    public Attributes withSystem(Map<String, String> newSystem) {
        return new Attributes(user, newSystem, replayOf);
    }

    /** The size of the values of the user attributes. */
    public long valueBytes() {
        long bytes = 0;
        for (Attribute attribute : user) {
            bytes += attribute.value().length;
        }
        return bytes;
    }

    /** The user attribute with the given name, or null. */
    public @Nullable Attribute find(String name) {
        for (Attribute attribute : user) {
            if (attribute.name().equals(name)) {
                return attribute;
            }
        }
        return null;
    }

    /**
     * A named value that the sender attached to a message.
     *
     * @param name as sent
     * @param type the API's type name, with any label, as sent
     * @param value UTF-8 text or raw bytes
     * @param binary whether the value is raw bytes
     */
    public record Attribute(String name, String type, byte[] value, boolean binary) {

        public static Attribute text(String name, String type, String value) {
            return new Attribute(name, type, value.getBytes(StandardCharsets.UTF_8), false);
        }

        public static Attribute bytes(String name, String type, byte[] value) {
            return new Attribute(name, type, value, true);
        }

        /** The value as text. */
        public String text() {
            return new String(value, StandardCharsets.UTF_8);
        }

        /** The value as text, in Base64 if it is binary. */
        public String textOrBase64() {
            return binary ? Base64.getEncoder().encodeToString(value) : text();
        }
    }
}
