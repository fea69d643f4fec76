package dev.polyqueue.engine.message.search;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Lets the database find a number however it is written, such as 4711.0 or 4.711E3 for 4711. It finds some other
 * numbers too, so the caller checks again.
 *
 * @param digits {@code LIKE} patterns, of which every spelling matches one. They spare most rows the slower pattern
 * @param pattern a regular expression for the number without an exponent, and for any number with one
 */
public record NumberSpellings(List<String> digits, String pattern) {

    private static final NumberSpellings NONE = new NumberSpellings(List.of(), "");

    /** The JSON parser's limit. Longer numbers would take quadratic time. */
    private static final int MAX_CHARS = 1_000;

    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:[0-9]++(?:\\.[0-9]++)?|\\.[0-9]++)(?:[eE][-+]?[0-9]{1,9})?");

    /** Each further digit would cost another scan of every row. */
    private static final int LEADING_DIGITS = 3;

    private static final int MAX_PATTERN_DIGITS = 40;

    /** Doesn't match within a UUID. */
    private static final String WITH_EXPONENT = "[0-9][eE][-+]?[0-9]+([^0-9A-Za-z-]|$)";

    /** The value of a decimal number, which may have an exponent; null for any other text. */
    public static @Nullable BigDecimal parse(String text) {
        return text.length() <= MAX_CHARS && NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /** Finds nothing unless the text is a number. */
    static NumberSpellings of(String text) {
        BigDecimal given = parse(text);
        if (given == null) {
            return NONE;
        }
        BigDecimal number = given.abs().stripTrailingZeros();
        String significant = number.unscaledValue().toString();
        String leading = StringUtils.left(significant, LEADING_DIGITS);
        List<String> digits = IntStream.range(0, leading.length())
                .mapToObj(point -> point == 0 ? leading : leading.substring(0, point) + "." + leading.substring(point))
                .map(part -> "%" + part + "%")
                .toList();
        String plain = Math.abs(number.scale()) > MAX_CHARS
                ? significant
                : number.toPlainString().replaceFirst("^0\\.", ".");
        return new NumberSpellings(
                digits, StringUtils.left(plain, MAX_PATTERN_DIGITS).replace(".", "[.]") + "|" + WITH_EXPONENT);
    }
}
