package dev.polyqueue.api.mns;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The part of a list that a request asks for. All list operations use the same headers (contract section 2.5).
 *
 * @param prefix common prefix of the names; empty for all
 * @param after last name of the previous page, or null for the first page
 * @param limit maximum number of entries on the page
 * @param withMeta whether entries have attributes besides their URL and name
 */
record Listing(String prefix, @Nullable String after, int limit, boolean withMeta) {

    private static final String LENGTH = "x-mns-ret-number";
    private static final int MAX_LENGTH = 1_000;

    /** @throws MnsException if the page size is out of range or the marker is invalid */
    static Listing of(Call call) {
        String prefix = call.header("x-mns-prefix");
        String marker = call.header("x-mns-marker");
        String length = call.header(LENGTH);
        return new Listing(
                prefix == null ? "" : prefix,
                marker == null ? null : decodeMarker(marker),
                length == null ? MAX_LENGTH : Call.number(LENGTH, length.strip(), 1, MAX_LENGTH),
                "true".equalsIgnoreCase(call.header("x-mns-with-meta")));
    }

    /** The number of entries to look up: one more than the limit, which shows whether there is another page. */
    int lookupLimit() {
        return limit + 1;
    }

    /** The entries of the page among those looked up. */
    <T> List<T> page(List<T> found) {
        return found.subList(0, Math.min(limit, found.size()));
    }

    /**
     * Writes the page: each entry with its URL, and its name or all attributes.
     *
     * @param kind the kind of the entries, such as {@code Queue}
     * @param found the entries looked up, sorted by name
     * @param url returns the URL of the entry with a name
     */
    <T> MnsResponse answer(
            String kind,
            List<T> found,
            Function<T, String> name,
            UnaryOperator<String> url,
            BiConsumer<XmlWriter, T> attributes) {
        List<T> page = page(found);
        XmlWriter out = new XmlWriter(kind + "s").each(kind, page, (document, entry) -> {
            document.text(kind + "URL", url.apply(name.apply(entry)));
            if (withMeta) {
                attributes.accept(document, entry);
            } else {
                document.text(kind + "Name", name.apply(entry));
            }
        });
        if (found.size() > limit) {
            byte[] last = name.apply(page.get(limit - 1)).getBytes(StandardCharsets.UTF_8);
            out.text("NextMarker", Base64.getUrlEncoder().encodeToString(last));
        }
        return MnsResponse.ok(out);
    }

    private static String decodeMarker(String marker) {
        try {
            String name = new String(Base64.getUrlDecoder().decode(marker), StandardCharsets.UTF_8);
            if (name.indexOf('\0') < 0) { // PostgreSQL accepts no text that contains it
                return name;
            }
        } catch (IllegalArgumentException notBase64) {
            // rejected below
        }
        throw MnsErrors.invalidArgument("x-mns-marker must be the NextMarker of a previous response");
    }
}
