package dev.polyqueue.engine.message.search;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Lets the database find a number however it is written, such as 4711.0 or 4.711E3 for 4711. It finds some other
 * numbers too, so the caller checks again.
 *
 * @param digits {@code LIKE} patterns, of which every spelling matches one. They spare most rows the other tests
 * @param pattern a regular expression for the number with and without an exponent; empty if the text is no number
 */
public record NumberSpellings(List<String> digits, String pattern) {

    private static final NumberSpellings NONE = new NumberSpellings(List.of("%"), "");

    /** The JSON parser's limit. Longer numbers would take quadratic time. */
    private static final int MAX_CHARS = 1_000;

    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:[0-9]++(?:\\.[0-9]++)?|\\.[0-9]++)(?:[eE][-+]?[0-9]{1,9})?");

    private static final int MAX_DIGITS = 40;

    /** Doesn't match within a UUID. */
    private static final String EXPONENT = "[eE][-+]?[0-9]+([^0-9A-Za-z-]|$)";

    /** The value of a decimal number, which may have an exponent; null for any other text. */
    public static @Nullable BigDecimal parse(String text) {
        return text.length() <= MAX_CHARS && NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /** Adds nothing to a search for the text itself, unless that is a number. */
    static NumberSpellings of(String text) {
        BigDecimal given = parse(text);
        if (given == null) {
            return NONE;
        }
        BigDecimal number = given.abs().stripTrailingZeros();
        String significant = number.unscaledValue().toString();
        String leading = StringUtils.left(significant, MAX_DIGITS);
        String plain = Math.abs(number.scale()) > MAX_CHARS
                ? leading
                : StringUtils.left(number.toPlainString().replaceFirst("^0\\.", "."), MAX_DIGITS);
        String mantissa = String.join("[.]?", leading.split("")) + (leading.equals(significant) ? "[0.]*" : "[0-9.]*");
        return new NumberSpellings(
                parts(leading, plain).stream().map(part -> "%" + part + "%").toList(),
                plain.replace(".", "[.]") + "|" + mantissa + EXPONENT);
    }

    /** Each part costs a scan of every row, so they are few. */
    private static List<String> parts(String digits, String plain) {
        if (digits.length() == 1) { // which nearly every row has
            return List.of(plain, digits + "e", digits + "E", "0e", "0E");
        }
        // The first digits are together, or the point is among them and the others are together
        int first = digits.length() / 2 + 1;
        return List.of(
                digits.substring(0, first), digits.charAt(0) + "_".repeat(first - 1) + digits.substring(first - 1));
    }
}
