package dev.polyqueue.api.mns.xml;

/** Reads the numbers in requests. */
public final class Numbers {

    /**
     * A value outside every range, because MNS gives the same error for a non-numeric text as for a number out of
     * range.
     */
    private static final int INVALID = Integer.MIN_VALUE;

    private Numbers() {}

    /** Parses a decimal number. Any other text gives a value that violates the target's range constraint. */
    public static int parse(String text) {
        try {
            // Java would also accept the digits of other scripts
            return text.chars().allMatch(c -> c < 0x80) ? Integer.parseInt(text) : INVALID;
        } catch (NumberFormatException _) {
            return text.matches("[0-9]+") ? Integer.MAX_VALUE : INVALID; // an overflow saturates
        }
    }
}
