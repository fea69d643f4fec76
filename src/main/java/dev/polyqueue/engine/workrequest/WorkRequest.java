package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.queue.Dialect;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The record of an operation that a client requested. It is kept even if the resource that it concerns is deleted.
 *
 * @param id unique within the dialect
 * @param account the account that owns the resource
 * @param operation the dialect's name for it
 * @param owner used to filter listings
 * @param attributes values that only the dialect interprets
 * @param retry identifies repetitions of the request, which are not carried out again; or null
 * @param acceptedAt epoch milliseconds
 * @param finishedAt epoch milliseconds; may be in the future
 */
public record WorkRequest(
        String id,
        Dialect dialect,
        String account,
        String operation,
        String owner,
        Map<String, String> attributes,
        @Nullable Retry retry,
        long acceptedAt,
        long finishedAt) {

    /** How long a retry token is remembered. */
    public static final Duration TOKEN_KEPT = Duration.ofHours(24);

    /** How long a request is remembered. */
    public static final Duration KEPT = Duration.ofDays(7);

    public WorkRequest {
        attributes = Map.copyOf(attributes);
    }

    /**
     * Identifies repetitions of a request.
     *
     * @param scope scope in which the token is unique
     * @param token chosen by the caller
     * @param fingerprint fingerprint of the original request; {@link #SPENT} once the token is no longer valid
     */
    public record Retry(String scope, String token, String fingerprint) {

        /** Matches the fingerprint of no request. */
        public static final String SPENT = "";
    }
}
