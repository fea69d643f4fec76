package dev.polyqueue.api.mns;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Message IDs and request IDs, in upper-case hexadecimal digits (contract sections 1.8 and 3.2). */
public final class Ids {

    private static final long ODD_MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;
    /** The multiplier's inverse, modulo 2 to the power of 64. */
    private static final long INVERSE_MULTIPLIER = 0xF1DE_83E1_9937_733DL;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private Ids() {}

    /**
     * Formats an internal ID as an MNS message ID of 32 digits. The second half is the ID multiplied by an odd number,
     * which is reversible, so no two IDs give the same text.
     */
    public static String ofMessage(long id) {
        long spread = id * ODD_MULTIPLIER;
        return HEX.toHexDigits(Long.rotateLeft(spread, 32) ^ id) + HEX.toHexDigits(spread);
    }

    /** The internal ID for an MNS message ID; null if no message can have it. */
    public static @Nullable Long idOf(String messageId) {
        if (!messageId.matches("[0-9A-F]{32}")) {
            return null;
        }
        long id = Long.parseUnsignedLong(messageId.substring(16), 16) * INVERSE_MULTIPLIER;
        return ofMessage(id).equals(messageId) ? id : null;
    }

    /** A new request id: 24 digits. */
    public static String newRequestId() {
        byte[] bytes = new byte[12];
        ThreadLocalRandom.current().nextBytes(bytes);
        return HEX.formatHex(bytes);
    }
}
