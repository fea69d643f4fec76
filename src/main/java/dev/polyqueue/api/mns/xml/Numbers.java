package dev.polyqueue.api.mns.xml;

/** Reads the numbers in requests. */
public final class Numbers {

    /** Lies outside every range. MNS has the same error for a number out of range and for a text that is no number. */
    private static final int INVALID = Integer.MIN_VALUE;

    private Numbers() {}

    /** The decimal number in a text. For any other text, a value that violates the range constraint of its target. */
    public static int parse(String text) {
        try {
            // Java would also accept the digits of other scripts
            return text.chars().allMatch(c -> c < 0x80) ? Integer.parseInt(text) : INVALID;
        } catch (NumberFormatException notANumber) {
            return text.matches("[0-9]+") ? Integer.MAX_VALUE : INVALID; // too large, where no range refuses it
        }
    }
}
