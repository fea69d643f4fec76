package dev.polyqueue.platform.http;

import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Limits the length of error messages, which may quote megabytes of an untrusted request. */
public final class ErrorMessages {

    private static final int MAX_LENGTH = 8 * 1024;

    private ErrorMessages() {}

    /** Like {@link String#formatted}, but abbreviates texts first, because formatting copies them several times. */
    public static String format(String template, Object... values) {
        return template.formatted(Stream.of(values)
                .map(value -> value instanceof String text ? abbreviate(text) : value)
                .toArray());
    }

    /**
     * The message with at most 8,192 characters. The middle is left out, because the reason usually follows the quoted
     * value.
     */
    public static String abbreviate(String message) {
        return StringUtils.abbreviateMiddle(message, "...", MAX_LENGTH);
    }
}
