package dev.polyqueue.api.aws;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * Encodes and decodes {@code NextToken}. A token holds the position of a page's last item, and is valid for one listing
 * only.
 */
public final class PageTokens {

    /** Separates the scope from the position, which cannot contain it. */
    private static final char SEPARATOR = '\n';

    private PageTokens() {}

    /**
     * @param scope identifies the listing
     * @param position in visible ASCII characters
     */
    public static String of(String scope, String position) {
        byte[] text = (scope + SEPARATOR + position).getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text);
    }

    /** The position in a token; empty if the token is malformed or belongs to another scope. */
    public static Optional<String> position(String token, String scope) {
        try {
            return Optional.of(new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8))
                    .filter(text -> text.startsWith(scope + SEPARATOR))
                    .map(text -> text.substring(scope.length() + 1))
                    .filter(position -> position.chars().allMatch(c -> c > ' ' && c <= '~'));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
