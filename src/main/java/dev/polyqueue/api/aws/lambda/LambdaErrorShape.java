package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.api.aws.error.ErrorShape;

/** The error shapes in Lambda's service model (contract section 6). */
public enum LambdaErrorShape implements ErrorShape {
    INVALID_PARAMETER_VALUE("InvalidParameterValueException", 400),
    RESOURCE_NOT_FOUND("ResourceNotFoundException", 404),
    RESOURCE_CONFLICT("ResourceConflictException", 409),
    REQUEST_TOO_LARGE("RequestTooLargeException", 413),
    TOO_MANY_REQUESTS("TooManyRequestsException", 429),
    SERVICE("ServiceException", 500);

    private final String code;
    private final int status;

    LambdaErrorShape(String code, int status) {
        this.code = code;
        this.status = status;
    }

    @Override
    public String type() {
        return code;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public int status() {
        return status;
    }
}
