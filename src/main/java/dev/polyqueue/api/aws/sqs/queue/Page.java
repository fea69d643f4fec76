package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.PageTokens;
import dev.polyqueue.api.aws.sqs.SqsError;
import org.jspecify.annotations.Nullable;

/**
 * The requested page of a listing (contract section 2.3).
 *
 * @param limit the maximum number of names
 * @param after the last name on the previous page, or null for the first page
 */
record Page(int limit, @Nullable String after) {

    static final int MAX_RESULTS = 1000;

    /** @param scope identifies the listing; a token is valid only for the same scope */
    static Page check(@Nullable Integer maxResults, @Nullable String token, String scope) {
        if (token == null || token.isEmpty()) {
            return new Page(maxResults == null ? MAX_RESULTS : maxResults, null);
        }
        if (maxResults == null) {
            throw SqsError.MAX_RESULTS_MISSING.exception();
        }
        return new Page(maxResults, PageTokens.position(token, scope).orElseThrow(SqsError.NEXT_TOKEN::exception));
    }

    /** The token for the page that starts after a name. */
    static String token(String scope, String lastName) {
        return PageTokens.of(scope, lastName);
    }
}
