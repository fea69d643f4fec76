package dev.polyqueue.api.aws.protocol;

import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.platform.dispatch.ApiError;

/** The body of an error, in any protocol. */
public record ErrorResponse(ErrorShape shape, String message) implements ApiError {

    @Override
    public String code() {
        return shape.code();
    }

    /** The query protocol's word for who caused the error. */
    String fault() {
        return shape.senderFault() ? "Sender" : "Receiver";
    }
}
