package dev.polyqueue.api.mns;

import dev.polyqueue.api.mns.error.MnsErrors;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The page of a list that a request asks for. All list operations use the same headers (contract section 2.5).
 *
 * @param prefix common prefix of the names; empty for all
 * @param after last name of the previous page, or null for the first page
 * @param limit maximum number of entries on the page
 * @param withMeta whether entries have attributes besides their URL and name
 */
public record Listing(String prefix, @Nullable String after, int limit, boolean withMeta) {

    /**
     * Reads the values of the headers.
     *
     * @param marker empty for the first page
     * @throws MnsException if the marker is invalid
     */
    public static Listing of(String prefix, String marker, int limit, String withMeta) {
        return new Listing(prefix, marker.isEmpty() ? null : decode(marker), limit, Boolean.parseBoolean(withMeta));
    }

    /** The number of entries to look up: one more than the limit, which shows whether there is another page. */
    public int lookupLimit() {
        return limit + 1;
    }

    /** The entries of the page among those looked up. */
    public <T> List<T> page(List<T> found) {
        return found.subList(0, Math.min(limit, found.size()));
    }

    /**
     * The marker of the next page; null if this is the last one.
     *
     * @param found the entries looked up, sorted by name
     */
    public <T> @Nullable String nextMarker(List<T> found, Function<T, String> name) {
        return found.size() <= limit
                ? null
                : Base64.getUrlEncoder()
                        .encodeToString(name.apply(found.get(limit - 1)).getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String marker) {
        try {
            String name = new String(Base64.getUrlDecoder().decode(marker), StandardCharsets.UTF_8);
            if (name.indexOf('\0') < 0) { // PostgreSQL accepts no text that contains it
                return name;
            }
        } catch (IllegalArgumentException _) {
            // rejected below
        }
        throw MnsErrors.invalidArgument("x-mns-marker must be the NextMarker of a previous response");
    }
}
