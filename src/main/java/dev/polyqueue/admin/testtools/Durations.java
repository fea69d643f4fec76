package dev.polyqueue.admin.testtools;

import dev.polyqueue.platform.http.InvalidRequestException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.springframework.boot.convert.DurationStyle;

/**
 * Reads durations such as {@code 5s}, {@code 200ms}, {@code 14d} and {@code PT15M}. A number without a unit, such as
 * {@code 0.3}, is in seconds.
 */
public final class Durations {

    public static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private static final int MAX_LENGTH = 64;

    private Durations() {}

    public static Duration parse(String name, String text) {
        if (text.length() > MAX_LENGTH) { // parsing a number takes quadratic time
            throw new InvalidRequestException("\"" + name + "\" must not be longer than " + MAX_LENGTH + " characters");
        }
        try {
            return text.matches("[0-9]*\\.[0-9]+s?")
                    ? Duration.ofNanos(new BigDecimal(text.replace("s", ""))
                            .movePointRight(9)
                            .toBigInteger()
                            .longValueExact())
                    : DurationStyle.detect(text).parse(text, ChronoUnit.SECONDS);
        } catch (IllegalArgumentException | ArithmeticException _) {
            throw new InvalidRequestException(
                    "\"" + name + "\" must be a duration such as 5s, 200ms, 14d or PT15M, not " + text);
        }
    }

    /** Parses the {@code wait} parameter, which must not exceed {@link #MAX_WAIT}. */
    public static Duration wait(String text) {
        return wait("wait", text);
    }

    /** Like {@link #wait(String)}, for a parameter with another name. */
    public static Duration wait(String name, String text) {
        Duration wait = parse(name, text);
        if (wait.isNegative() || wait.compareTo(MAX_WAIT) > 0) {
            throw new InvalidRequestException(
                    "\"" + name + "\" must be from 0s to " + MAX_WAIT.toMinutes() + "m, not " + text);
        }
        return wait;
    }
}
