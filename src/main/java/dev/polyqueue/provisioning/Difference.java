package dev.polyqueue.provisioning;

import java.util.Collection;
import java.util.Map;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * A value in which an object differs from its declaration.
 *
 * @param from the object's value; null if the values are not shown
 * @param to the declared value; null if the values are not shown
 */
public record Difference(
        String key, @Nullable String from, @Nullable String to) {

    static final String NONE = "(none)";

    private static final int MAX_SHOWN = 2_000;

    /** A difference whose values are not shown. */
    public static Difference in(String key) {
        return new Difference(key, null, null);
    }

    /**
     * A difference whose values are shown, unless they look the same, as two secrets do once they are hidden. Null and
     * what is empty stand for no value.
     */
    public static Difference between(String key, @Nullable Object from, @Nullable Object to) {
        String before = shown(from);
        String after = shown(to);
        return before.equals(after) ? in(key) : new Difference(key, before, after);
    }

    private static String shown(@Nullable Object value) {
        if (value == null || ObjectUtils.isEmpty(value)) {
            return NONE;
        }
        String text = value instanceof Map || value instanceof Collection || value instanceof Record
                ? FileEntry.toJson(value)
                : value.toString();
        return StringUtils.abbreviateMiddle(text, "...", MAX_SHOWN);
    }

    public String asChange() {
        return from == null ? key : key + " " + from + " -> " + to;
    }

    String asState() {
        return from == null ? key : key + " is " + from + " instead of " + to;
    }
}
