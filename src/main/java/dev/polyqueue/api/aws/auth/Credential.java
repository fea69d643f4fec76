package dev.polyqueue.api.aws.auth;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.protocol.QueryParameters;
import org.jspecify.annotations.Nullable;

/**
 * The access key id and the region that a request names, whether or not its signature is valid (SQS contract section
 * 1.9).
 *
 * @param keyId empty if there is no signature
 * @param region null if the signature names no region. It has not been validated
 */
public record Credential(String keyId, @Nullable String region) {

    private static final Credential NONE = new Credential("", null);
    private static final String IN_HEADER = "Credential=";

    /** Reads the header or, if that has no credential, the query parameters. A malformed credential counts as none. */
    public static Credential in(@Nullable String authorization, @Nullable QueryParameters query) {
        int start = authorization == null ? -1 : authorization.indexOf(IN_HEADER);
        if (authorization != null && start >= 0) {
            return ofScope(authorization.substring(start + IN_HEADER.length()));
        }
        if (query == null) {
            return NONE;
        }
        String scope = query.value("X-Amz-Credential");
        if (scope != null) {
            return ofScope(scope);
        }
        String keyId = query.value("AWSAccessKeyId");
        return keyId == null ? NONE : new Credential(keyId, null);
    }

    /** Parses {@code <key id>/<date>/<region>/<service>/...}. */
    private static Credential ofScope(String scope) {
        int date = scope.indexOf('/') + 1;
        int region = scope.indexOf('/', date) + 1;
        int end = scope.indexOf('/', region);
        if (date <= 0 || region <= date || end <= region) {
            return NONE;
        }
        // One character past the limit keeps a long region invalid
        return new Credential(
                scope.substring(0, date - 1),
                scope.substring(region, Math.min(end, region + Limits.MAX_REGION_CHARS + 1)));
    }
}
