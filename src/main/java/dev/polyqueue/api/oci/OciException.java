package dev.polyqueue.api.oci;

import dev.polyqueue.platform.dispatch.ApiError;
import dev.polyqueue.platform.http.ErrorMessages;

/** An OCI Queue error, created by {@link OciErrors}. */
public final class OciException extends RuntimeException implements ApiError {

    private final int status;
    private final String code;

    public OciException(int status, String code, String message) {
        super(ErrorMessages.abbreviate(message), null, false, false);
        this.status = status;
        this.code = code;
    }

    public int status() {
        return status;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public String message() {
        return String.valueOf(getMessage());
    }
}
