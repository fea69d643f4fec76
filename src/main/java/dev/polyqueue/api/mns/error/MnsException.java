package dev.polyqueue.api.mns.error;

import dev.polyqueue.platform.dispatch.ApiError;
import dev.polyqueue.platform.http.ErrorMessages;
import org.jspecify.annotations.Nullable;

/** An MNS error, created by {@link MnsErrors}. It has no stack trace, because it is a normal response and not a bug. */
public final class MnsException extends RuntimeException implements ApiError {

    private final ErrorCode errorCode;
    private final @Nullable String stringToSign;

    public MnsException(ErrorCode errorCode, String message) {
        this(errorCode, message, null);
    }

    MnsException(ErrorCode errorCode, String message, @Nullable String stringToSign) {
        super(ErrorMessages.abbreviate(message), null, false, false);
        this.errorCode = errorCode;
        this.stringToSign = stringToSign;
    }

    public ErrorCode errorCode() {
        return errorCode;
    }

    @Override
    public String code() {
        return errorCode.code();
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** The text that the signature should have covered; null unless the signature does not match. */
    public @Nullable String stringToSign() {
        return stringToSign;
    }

    @Override
    public String message() {
        return getMessage();
    }
}
