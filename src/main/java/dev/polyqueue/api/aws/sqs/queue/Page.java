package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.sqs.SqsError;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The requested page of a listing (contract section 2.3).
 *
 * @param limit the maximum number of names
 * @param after the last name on the previous page, or null for the first page
 */
record Page(int limit, @Nullable String after) {

    static final int MAX_RESULTS = 1000;

    /** Separates the scope from the last name in a token. Queue names cannot contain it. */
    private static final char SEPARATOR = '\n';

    /** @param scope identifies what is listed; a token is valid only for the same scope */
    static Page check(@Nullable Integer maxResults, @Nullable String token, String scope) {
        if (token == null || token.isEmpty()) {
            return new Page(maxResults == null ? MAX_RESULTS : maxResults, null);
        }
        if (maxResults == null) {
            throw SqsError.MAX_RESULTS_MISSING.exception();
        }
        return new Page(maxResults, lastName(token, scope));
    }

    /** The token for the page that starts after a name. */
    static String token(String scope, String lastName) {
        byte[] text = (scope + SEPARATOR + lastName).getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text);
    }

    private static String lastName(String token, String scope) {
        try {
            String text = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
            if (text.startsWith(scope + SEPARATOR) && QueueNames.isVisibleAscii(text.substring(scope.length() + 1))) {
                return text.substring(scope.length() + 1);
            }
        } catch (IllegalArgumentException notBase64) {
            // rejected below
        }
        throw SqsError.NEXT_TOKEN.exception();
    }
}
