package dev.polyqueue.api.aws;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts between internal IDs and message IDs (contract section 4.6). Message IDs are valid UUIDs, because clients
 * parse them.
 */
public final class MessageIds {

    private static final long VERSION_BITS = 0xF000L;
    private static final long VERSION_4 = 0x4000L;
    private static final long VARIANT = 0x8000_0000_0000_0000L;
    private static final long FILLER_BITS = (1L << 58) - 1;
    private static final long MIN_WITH_19_DIGITS = 1_000_000_000_000_000_000L;

    private MessageIds() {}

    /**
     * A version 4 UUID for a message. An invertible function mixes the 64 bits of the id. The four bits that the
     * version replaces move to the other half, so no two ids give the same UUID.
     */
    public static String messageId(long id) {
        long mixed = mix(id);
        long displaced = (mixed & VERSION_BITS) >>> 12;
        long filler = mix(~mixed) & FILLER_BITS;
        long highBits = mixed & ~VERSION_BITS | VERSION_4;
        long lowBits = VARIANT | displaced << 58 | filler;
        return new UUID(highBits, lowBits).toString();
    }

    /** The internal ID for a UUID; null if no message can have that UUID. */
    public static @Nullable Long idOf(String messageId) {
        try {
            UUID uuid = UUID.fromString(messageId);
            long displaced = uuid.getLeastSignificantBits() >>> 58 & 0xF;
            long id = unmix(uuid.getMostSignificantBits() & ~VERSION_BITS | displaced << 12);
            return messageId(id).equals(messageId) ? id : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /**
     * Formats a sequence number as twenty digits that sort numerically: a 1, followed by the number padded to 19
     * digits.
     */
    public static String sequenceNumber(long sequence) {
        return sequence < MIN_WITH_19_DIGITS
                ? "10" + Long.toString(MIN_WITH_19_DIGITS + sequence).substring(1)
                : "1" + sequence;
    }

    /** The finalizer of SplitMix64, a bijection on 64 bits. */
    private static long mix(long value) {
        long z = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return z ^ z >>> 31;
    }

    /** Undoes {@link #mix}. */
    private static long unmix(long value) {
        long z = value ^ value >>> 31 ^ value >>> 62;
        z *= 0x319642B2D24D8EC3L;
        z = (z ^ z >>> 27 ^ z >>> 54) * 0x96DE1B173F119089L;
        return z ^ z >>> 30 ^ z >>> 60;
    }
}
