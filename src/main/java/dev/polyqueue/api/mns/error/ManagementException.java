package dev.polyqueue.api.mns.error;

import dev.polyqueue.platform.dispatch.ApiError;
import dev.polyqueue.platform.http.ErrorMessages;
import org.jspecify.annotations.Nullable;

/** An error that only the management API has, created by {@link ManagementErrors}. */
public final class ManagementException extends RuntimeException implements ApiError {

    private final int status;
    private final String code;
    private final boolean denial;
    private final @Nullable String stringToSign;

    ManagementException(int status, String code, String message) {
        this(status, code, message, false, null);
    }

    ManagementException(int status, String code, String message, boolean denial, @Nullable String stringToSign) {
        super(ErrorMessages.abbreviate(message), null, false, false);
        this.status = status;
        this.code = code;
        this.denial = denial;
        this.stringToSign = stringToSign == null ? null : ErrorMessages.abbreviate(stringToSign);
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

    @Override
    public boolean deniesAccess() {
        return denial;
    }

    /** The text that the signature should have covered; null unless the signature does not match. */
    public @Nullable String stringToSign() {
        return stringToSign;
    }
}
