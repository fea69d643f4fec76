package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.ReplayOrigin;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message's attributes to and from their stored form, which is null if there are none. The format is:
 *
 * <ol>
 *   <li>a version byte;
 *   <li>the total size of the user attributes' names and values, in four bytes, which queries add up;
 *   <li>the number of system attributes and of user attributes, in two bytes each;
 *   <li>one byte for each user attribute, which says whether it is binary;
 *   <li>the system attributes and then the user attributes, with the length before each name, type and value.
 * </ol>
 */
public final class PackedAttributes {

    private static final byte VERSION = 2;

    /** The system attribute that stores {@link Attributes#replayOf}, as its ID and sequence number with a space. */
    private static final String REPLAY_OF = "polyqueue:replayOf";

    /**
     * SQL for the beginning of the column {@code attributes}: the 9 bytes of the header, a byte for each user
     * attribute, and 1 KiB, which holds all system attributes of an OCI message.
     */
    public static final String OCI_SYSTEM_PART =
            "substring(attributes FOR 9 + 256 * get_byte(attributes, 7) + get_byte(attributes, 8) + 1024)";

    /**
     * SQL that reads {@link Attributes#replayOf} from stored attributes.
     *
     * <ul>
     *   <li><code>${replayOf(attributes)}</code> is its stored text, or null. It walks the system attributes.
     *   <li><code>${mayBeReplay(attributes)}</code> and <code>${apparentOrigin(attributes)}</code>, the ID as text,
     *       only search for its name, so a sender's attribute can fool them. The archive's indexes use these two.
     * </ul>
     */
    static final Map<String, String> REPLAY_SQL = Map.of(
            "replayName",
            "decode('%08x%s', 'hex')"
                    .formatted(REPLAY_OF.length(), HexFormat.of().formatHex(utf8(REPLAY_OF))),
            "nameToValue", // the name, and both lengths
            Integer.toString(REPLAY_OF.length() + 2 * Integer.BYTES),
            "mayBeReplay",
            "position(${replayName} IN %s) > 0",
            "apparentOrigin",
            """
            split_part(encode(substring(%s FROM position(${replayName} IN %s) + ${nameToValue} FOR 20), 'escape'), ' ', 1)""",
            "replayOf",
            """
            CASE WHEN ${mayBeReplay(%s)} THEN (
              WITH RECURSIVE part(start, remaining) AS (
                SELECT 10 + 256 * get_byte(%s, 7) + get_byte(%s, 8), 2 * (256 * get_byte(%s, 5) + get_byte(%s, 6))
                UNION ALL
                SELECT start + 4 + 65536 * get_byte(%s, start) + 256 * get_byte(%s, start + 1) + get_byte(%s, start + 2),
                       remaining - 1
                FROM part WHERE remaining > 2)
              SELECT encode(substring(%s FROM start + ${nameToValue} FOR get_byte(%s, start + ${nameToValue} - 2)), 'escape')
              FROM part
              WHERE remaining > 0 AND mod(remaining, 2) = 0
                AND substring(%s FROM start FOR length(${replayName})) = ${replayName}) END""");

    private PackedAttributes() {}

    public static byte @Nullable [] pack(Attributes attributes) {
        Map<String, String> system = attributes.system();
        ReplayOrigin origin = attributes.replayOf();
        if (origin != null) {
            system = new HashMap<>(system);
            system.put(REPLAY_OF, origin.id() + " " + origin.sequence());
        }
        if (attributes.user().isEmpty() && system.isEmpty()) {
            return null;
        }
        List<byte[]> parts = new ArrayList<>();
        system.forEach((name, value) -> {
            parts.add(utf8(name));
            parts.add(utf8(value));
        });
        int userBytes = 0;
        for (Attribute attribute : attributes.user()) {
            userBytes += utf8(attribute.name()).length + attribute.value().length;
            parts.add(utf8(attribute.name()));
            parts.add(utf8(attribute.type()));
            parts.add(attribute.value());
        }
        int size = 1 + 4 + 2 + 2 + attributes.user().size();
        for (byte[] part : parts) {
            size += 4 + part.length;
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.put(VERSION);
        out.putInt(userBytes);
        out.putShort((short) system.size());
        out.putShort((short) attributes.user().size());
        attributes.user().forEach(attribute -> out.put((byte) (attribute.binary() ? 1 : 0)));
        parts.forEach(part -> out.putInt(part.length).put(part));
        return out.array();
    }

    public static Attributes unpack(byte @Nullable [] packed) {
        return unpack(packed, true);
    }

    /** Reads only {@link Attributes#replayOf}, so the stored form may end after the system attributes. */
    public static @Nullable ReplayOrigin replayOf(byte @Nullable [] packed) {
        return unpack(packed, false).replayOf();
    }

    private static Attributes unpack(byte @Nullable [] packed, boolean withUserAttributes) {
        if (packed == null) {
            return Attributes.NONE;
        }
        ByteBuffer in = ByteBuffer.wrap(packed);
        byte version = in.get();
        if (version != VERSION) {
            throw new IllegalStateException("unknown format version of stored attributes: " + version);
        }
        in.getInt();
        int systemCount = in.getShort();
        boolean[] binary = new boolean[in.getShort()];
        for (int i = 0; i < binary.length; i++) {
            binary[i] = in.get() == 1;
        }
        Map<String, String> system = new LinkedHashMap<>();
        for (int i = 0; i < systemCount; i++) {
            system.put(text(in), text(in));
        }
        List<Attribute> user = new ArrayList<>(binary.length);
        for (int i = 0; withUserAttributes && i < binary.length; i++) {
            user.add(new Attribute(text(in), text(in), bytes(in), binary[i]));
        }
        String origin = system.remove(REPLAY_OF);
        return new Attributes(user, system, origin == null ? null : replayOrigin(origin));
    }

    /** Parses the result of <code>${replayOf}</code>. */
    public static ReplayOrigin replayOrigin(String stored) {
        String[] numbers = stored.split(" ", 2);
        return new ReplayOrigin(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(ByteBuffer in) {
        int length = in.getInt();
        String text = new String(in.array(), in.position(), length, StandardCharsets.UTF_8);
        in.position(in.position() + length);
        return text;
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
