package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.platform.dispatch.ApiError;

/**
 * The response to a request without an action: an empty XML element, even if the client accepts only JSON (contract
 * section 1).
 */
record UnknownOperationResponse() implements ApiError {

    @Override
    public String code() {
        return "UnknownOperationException";
    }

    @Override
    public String message() {
        return "The request names no action.";
    }
}
