package dev.polyqueue.api.aws.filter;

import java.math.BigDecimal;

/**
 * A JSON value that is neither an object nor an array.
 *
 * @param text a string's content, or else the value as it was written
 * @param number NaN unless it is a number that a double holds without losing digits. As in Event Ruler, any other
 *     number is in no range, and equals only the same text
 */
record JsonScalar(boolean isString, String text, double number) {

    /** Parsing a number takes quadratic time. */
    private static final int MAX_NUMBER_LENGTH = 1_000;

    static JsonScalar ofString(String text) {
        return new JsonScalar(true, text, Double.NaN);
    }

    /** @param text {@code true}, {@code false} or {@code null} */
    static JsonScalar ofKeyword(String text) {
        return new JsonScalar(false, text, Double.NaN);
    }

    static JsonScalar ofNumber(String text) {
        return new JsonScalar(false, text, text.length() > MAX_NUMBER_LENGTH ? Double.NaN : exactDouble(text));
    }

    private static double exactDouble(String text) {
        try {
            BigDecimal exact = new BigDecimal(text);
            double number = exact.doubleValue();
            return BigDecimal.valueOf(number).compareTo(exact) == 0 ? number : Double.NaN;
        } catch (NumberFormatException _) {
            return Double.NaN;
        }
    }

    /** A text that is the same for equal values of one type, such as 5 and 5.0. */
    String canonical() {
        return Double.isNaN(number) ? text : Double.toString(number);
    }

    boolean isNullOrEmpty() {
        return text.equals(isString ? "" : "null");
    }

    @Override
    public String toString() {
        return isString ? '"' + text + '"' : text;
    }
}
