package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.platform.dispatch.ApiError;

/** A failed batch entry. */
public record BatchResultErrorEntry(String id, boolean senderFault, String code, String message) implements ApiError {

    public static BatchResultErrorEntry of(String id, AwsException error) {
        return new BatchResultErrorEntry(
                id, error.shape().senderFault(), error.shape().code(), error.getMessage());
    }
}
