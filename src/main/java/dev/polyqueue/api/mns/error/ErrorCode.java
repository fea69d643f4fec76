package dev.polyqueue.api.mns.error;

/** The codes by which clients distinguish errors, with their HTTP statuses (contract section 1.11). */
public enum ErrorCode {
    ENDPOINT_INVALID("EndpointInvalid", 400),
    FIFO_MISSING_MESSAGE_GROUP_ID("FifoMissingMessageGroupId", 400),
    INVALID_ARGUMENT("InvalidArgument", 400),
    INVALID_AUTHORIZATION_HEADER("InvalidAuthorizationHeader", 400),
    INVALID_DATE_HEADER("InvalidDateHeader", 400),
    INVALID_DIGEST("InvalidDigest", 400),
    INVALID_QUERY_STRING("InvalidQueryString", 400),
    INVALID_QUEUE_NAME("InvalidQueueName", 400),
    INVALID_REQUEST_URL("InvalidRequestURL", 400),
    INVALID_VERSION_HEADER("InvalidVersionHeader", 400),
    MALFORMED_XML("MalformedXML", 400),
    MISSING_AUTHORIZATION_HEADER("MissingAuthorizationHeader", 400),
    MISSING_DATE_HEADER("MissingDateHeader", 400),
    MISSING_RECEIPT_HANDLE("MissingReceiptHandle", 400),
    MISSING_VISIBILITY_TIMEOUT("MissingVisibilityTimeout", 400),
    QPS_LIMIT_EXCEEDED("QpsLimitExceeded", 400),
    QUEUE_NAME_LENGTH_ERROR("QueueNameLengthError", 400),
    QUEUE_NUM_EXCEEDED_LIMIT("QueueNumExceededLimit", 400),
    RECEIPT_HANDLE_ERROR("ReceiptHandleError", 400),
    SUBSCRIPTION_NAME_INVALID("SubscriptionNameInvalid", 400),
    SUBSCRIPTION_NAME_LENGTH_ERROR("SubscriptionNameLengthError", 400),
    TOPIC_NAME_INVALID("TopicNameInvalid", 400),
    TOPIC_NAME_LENGTH_ERROR("TopicNameLengthError", 400),
    ACCESS_DENIED("AccessDenied", 403),
    INVALID_ACCESS_KEY_ID("InvalidAccessKeyId", 403),
    SIGNATURE_DOES_NOT_MATCH("SignatureDoesNotMatch", 403),
    MESSAGE_NOT_EXIST("MessageNotExist", 404),
    QUEUE_NOT_EXIST("QueueNotExist", 404),
    SUBSCRIPTION_NOT_EXIST("SubscriptionNotExist", 404),
    TOPIC_NOT_EXIST("TopicNotExist", 404),
    TIME_EXPIRED("TimeExpired", 408),
    QUEUE_ALREADY_EXIST("QueueAlreadyExist", 409),
    SUBSCRIPTION_ALREADY_EXIST("SubscriptionAlreadyExist", 409),
    TOPIC_ALREADY_EXIST("TopicAlreadyExist", 409),
    INTERNAL_ERROR("InternalError", 500),
    INTERNAL_SERVER_ERROR("InternalServerError", 500);

    private final String code;
    private final int status;

    ErrorCode(String code, int status) {
        this.code = code;
        this.status = status;
    }

    /** The code as clients see it. */
    public String code() {
        return code;
    }

    public int status() {
        return status;
    }
}
