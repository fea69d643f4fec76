package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.queue.Provider;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The record of an operation that a client requested. It outlives the resource that it refers to.
 *
 * @param id unique within the provider
 * @param account the account that owns the resource
 * @param operation the API's name for the operation
 * @param owner a value that listings can filter by
 * @param attributes values that only the API interprets
 * @param retry identifies retries of the request, which are not carried out again; null without a retry token
 * @param acceptedAt epoch milliseconds
 * @param finishedAt epoch milliseconds; may be in the future
 */
public record WorkRequest(
        String id,
        Provider provider,
        String account,
        String operation,
        String owner,
        Map<String, String> attributes,
        @Nullable Retry retry,
        long acceptedAt,
        long finishedAt) {

    /** How long a retry token is remembered. */
    public static final Duration TOKEN_RETENTION = Duration.ofHours(24);

    /** How long a request is remembered. */
    public static final Duration RETENTION = Duration.ofDays(7);

    public WorkRequest {
        attributes = Map.copyOf(attributes);
    }

    /**
     * Identifies retries of a request.
     *
     * @param scope the scope in which the token is unique
     * @param token chosen by the caller
     * @param fingerprint the original request's fingerprint; {@link #INVALIDATED} once the token is no longer valid
     */
    public record Retry(String scope, String token, String fingerprint) {

        /** A fingerprint that matches no request. */
        public static final String INVALIDATED = "";
    }
}
