package dev.polyqueue.provisioning;

import org.jspecify.annotations.Nullable;

/**
 * A value in which an object differs from its declaration, for the log.
 *
 * @param actual null if the log names only the key, like {@code wanted}
 */
public record Difference(
        String key, @Nullable String actual, @Nullable String wanted) {

    /** A difference whose values are not shown. */
    public static Difference in(String key) {
        return new Difference(key, null, null);
    }

    /** A difference whose values are shown. Null and the empty text stand for no value. */
    public static Difference between(String key, @Nullable String actual, @Nullable String wanted) {
        return new Difference(key, shown(actual), shown(wanted));
    }

    private static String shown(@Nullable String value) {
        return value == null || value.isEmpty() ? "(none)" : value;
    }

    String asChange() {
        return actual == null ? key : key + " " + actual + " -> " + wanted;
    }

    String asState() {
        return actual == null ? key : key + " is " + actual + " instead of " + wanted;
    }
}
