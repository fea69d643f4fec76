package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.platform.http.ErrorMessages;

/**
 * The errors of Lambda, besides the {@link AwsError}s (contract section 6). Values replace {@code %s} in the texts.
 * Errors without a shape are invalid parameter values.
 */
public enum LambdaError {
    // with the texts of AWS
    NOT_FOUND(LambdaErrorShape.RESOURCE_NOT_FOUND, "The resource you requested does not exist."),
    MAPPING_EXISTS(
            LambdaErrorShape.RESOURCE_CONFLICT,
            "An event source mapping with SQS arn (\" %s \") and function (\" %s \") already exists. "
                    + "Please update or delete the existing mapping with UUID %s"),
    BATCH_NEEDS_WINDOW(
            "Maximum batch window in seconds must be greater than 0 if maximum batch size is greater than 10"),
    FIFO_WINDOW("Batching window is not supported for FIFO queues"),
    VISIBILITY_TIMEOUT("Queue visibility timeout: %s seconds is less than Function timeout: %s seconds"),

    // with texts of our own
    MISSING_MEMBER("%s is required"),
    OUT_OF_RANGE("%s must be from %s to %s, not %s"),
    POLLERS_OUT_OF_ORDER("MinimumPollers must not exceed MaximumPollers"),
    FIFO_BATCH_SIZE("BatchSize must be at most %s for a FIFO queue without ProvisionedPollerConfig, not %s"),
    UNKNOWN_VALUE("%s may only contain %s, not %s"),
    TOO_MANY("%s may have at most %s entries"),
    TOO_MANY_MAPPINGS("An account may have at most %s event source mappings"),
    TOO_MANY_FUNCTIONS("An account may have at most %s created functions"),
    TOO_LONG("%s may have at most %s characters"),
    INVALID_PATTERN("Invalid filter pattern definition: %s"),
    NOT_FOR_SQS("Unsupported %s parameter for given event source type: it is not for SQS queues"),
    INVALID_TAG("%s"),
    INVALID_MARKER("The Marker is not one that this listing has returned"),
    NOT_A_QUEUE("EventSourceArn must be the ARN of an SQS queue in the account %s and the region %s, not %s"),
    NO_QUEUE("The queue %s does not exist in the account %s and the region %s"),
    FUNCTION_NAME("FunctionName must be a name of 1 to 64 letters, digits, hyphens and underscores, or an ARN, not %s"),
    FOREIGN_FUNCTION("The function must be in the account %s and the region %s, but is %s"),
    ATTACHED("You cannot change the function of a mapping that a test attached"),
    NOT_A_MAPPING("Only event source mappings have tags, but %s is not the ARN of one"),
    NOT_A_NUMBER("%s must be a whole number"),
    REQUEST_TOO_LARGE(
            LambdaErrorShape.REQUEST_TOO_LARGE,
            "A request can be at most %s bytes, or %s with a zip file. Polyqueue ignores function code,"
                    + " so any small zip file will do"),
    THROTTLED(LambdaErrorShape.TOO_MANY_REQUESTS, "%s"),
    INTERNAL_ERROR(LambdaErrorShape.SERVICE, "An error occurred and the request cannot be processed."),
    FUNCTION_NOT_FOUND(
            LambdaErrorShape.RESOURCE_NOT_FOUND,
            "Function not found: %s. A function exists if it has an endpoint, "
                    + "from POLYQUEUE_LAMBDA_ENDPOINT or from a queue file"),
    NO_ENDPOINT("The function %s has no endpoint. Polyqueue does not run code; it posts events to a URL. Set"
            + " POLYQUEUE_LAMBDA_ENDPOINT, or declare the function with an endpoint in a queue file");

    private final ErrorShape shape;
    private final String text;

    LambdaError(String text) {
        this(LambdaErrorShape.INVALID_PARAMETER_VALUE, text);
    }

    LambdaError(ErrorShape shape, String text) {
        this.shape = shape;
        this.text = text;
    }

    /** @param values replace the placeholders in the text, in this order */
    public AwsException exception(Object... values) {
        return new AwsException(shape, ErrorMessages.format(text, values));
    }
}
