package dev.polyqueue.admin.testtools;

import dev.polyqueue.platform.web.InvalidRequest;
import java.time.Duration;
import org.springframework.boot.convert.DurationStyle;

/** Reads durations such as {@code 5s}, {@code 200ms}, {@code 14d} and {@code PT15M}. A number without a unit is in seconds. */
final class Durations {

    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private Durations() {}

    static Duration parse(String name, String text) {
        try {
            return DurationStyle.detect(text).parse(text, java.time.temporal.ChronoUnit.SECONDS);
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            throw new InvalidRequest(name + " must be a duration such as 5s, 200ms, 14d or PT15M, not " + text);
        }
    }

    /** Reads the maximum time to wait for something. */
    static Duration wait(String text) {
        Duration wait = parse("wait", text);
        if (wait.isNegative() || wait.compareTo(MAX_WAIT) > 0) {
            throw new InvalidRequest("wait must be from 0s to " + MAX_WAIT.toMinutes() + "m, not " + text);
        }
        return wait;
    }
}
