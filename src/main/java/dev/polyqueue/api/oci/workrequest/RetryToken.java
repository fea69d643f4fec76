package dev.polyqueue.api.oci.workrequest;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciJson;
import dev.polyqueue.engine.workrequest.WorkRequest.Retry;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Identifies retries of a request to create a resource (contract section 5.3).
 *
 * @param tenancy tokens are unique within a tenancy and an operation
 * @param value the header {@code opc-retry-token}
 * @param fingerprint the digest of the body, which a retry must not change
 */
public record RetryToken(String tenancy, String value, String fingerprint) {

    public static final int MAX_LENGTH = 64;

    /** Returns null if the request has no token. */
    public static @Nullable RetryToken of(@Nullable String header, Record details, OciCaller caller) {
        return header == null || header.isEmpty()
                ? null
                : new RetryToken(caller.tenancy(), header, DigestUtils.sha256Hex(OciJson.write(details)));
    }

    Retry forOperation(OperationType operation) {
        return new Retry(operation + " " + tenancy, value, fingerprint);
    }
}
