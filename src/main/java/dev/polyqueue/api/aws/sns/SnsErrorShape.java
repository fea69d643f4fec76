package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.error.ErrorShape;

/** The error shapes in the SNS service model (contract section 1.4). */
public enum SnsErrorShape implements ErrorShape {
    INVALID_PARAMETER("InvalidParameter", 400),
    PARAMETER_VALUE_INVALID("ParameterValueInvalid", 400),
    VALIDATION_ERROR("ValidationError", 400),
    INVALID_STATE("InvalidState", 400),
    TAG_LIMIT_EXCEEDED("TagLimitExceeded", 400),
    EMPTY_BATCH_REQUEST("EmptyBatchRequest", 400),
    TOO_MANY_ENTRIES_IN_BATCH_REQUEST("TooManyEntriesInBatchRequest", 400),
    INVALID_BATCH_ENTRY_ID("InvalidBatchEntryId", 400),
    BATCH_ENTRY_IDS_NOT_DISTINCT("BatchEntryIdsNotDistinct", 400),
    BATCH_REQUEST_TOO_LONG("BatchRequestTooLong", 400),
    AUTHORIZATION_ERROR("AuthorizationError", 403),
    TOPIC_LIMIT_EXCEEDED("TopicLimitExceeded", 403),
    SUBSCRIPTION_LIMIT_EXCEEDED("SubscriptionLimitExceeded", 403),
    NOT_FOUND("NotFound", 404),
    RESOURCE_NOT_FOUND("ResourceNotFound", 404),
    /** What SNS sends when it throttles. It is not in the model, but all SDKs retry it. */
    THROTTLING("Throttling", 400),
    /** Only for injected faults: the model has it, but Go's SDK does not retry it. */
    THROTTLED("Throttled", 429);

    private final String code;
    private final int status;

    SnsErrorShape(String code, int status) {
        this.code = code;
        this.status = status;
    }

    /** Never sent, because SNS has no JSON protocol. */
    @Override
    public String type() {
        return "com.amazonaws.sns#" + code;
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
