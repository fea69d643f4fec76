package dev.polyqueue.api.oci.paging;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The position after which the next page begins. Clients see it as opaque text.
 *
 * @param list identifies the list and its order; the token is not valid for any other
 * @param id the ID of the last entry
 * @param key the sort key of the last entry
 */
public record PageToken(String list, String id, String key) {

    private static final String SEPARATOR = "\n";

    /**
     * Reads the parameter {@code page} of a request for the given list; null if it is absent.
     *
     * @throws OciException if the text is not a token of that list
     */
    public static @Nullable PageToken read(@Nullable String text, String list) {
        if (text == null) {
            return null;
        }
        String[] parts = decode(text).split(SEPARATOR, 3);
        if (parts.length != 3 || !parts[0].equals(list)) {
            throw invalidToken();
        }
        return new PageToken(list, parts[1], parts[2]);
    }

    /** @throws OciException if the text was not made by {@link #encode} */
    public static String decode(String text) {
        try {
            return new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw invalidToken();
        }
    }

    /** The error for an invalid token. */
    public static OciException invalidToken() {
        return OciErrors.invalid("page must be the opc-next-page of a previous response of this list");
    }

    /** The token as clients see it. */
    public String text() {
        return encode(String.join(SEPARATOR, list, id, key));
    }

    public static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The sort key as a number.
     *
     * @throws OciException if it is not a number
     */
    public long number() {
        try {
            return Long.parseLong(key);
        } catch (NumberFormatException _) {
            throw invalidToken();
        }
    }
}
