package dev.polyqueue.api.aws.error;

import dev.polyqueue.platform.dispatch.ApiError;
import dev.polyqueue.platform.http.ErrorMessages;

/** An error that is returned to the client. It has no stack trace, because it is a normal response and not a bug. */
public class AwsException extends RuntimeException implements ApiError {

    private final ErrorShape shape;

    public AwsException(ErrorShape shape, String text) {
        super(ErrorMessages.abbreviate(text), null, false, false);
        this.shape = shape;
    }

    /** For subclasses that carry more data, but produce the same response. */
    protected AwsException(AwsException error) {
        this(error.shape, error.getMessage());
    }

    public ErrorShape shape() {
        return shape;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    @Override
    public String code() {
        return shape.code();
    }

    @Override
    public String message() {
        return getMessage();
    }
}
