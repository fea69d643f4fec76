package dev.polyqueue.api.aws.sqs.protocol;

/**
 * All errors of the SQS API (contract sections 1.4 and 2 to 4). Values take the place of {@code %s} in the texts. Odd spelling
 * and doubled full stops are copied from SQS. Errors without a shape are invalid parameter values.
 */
public enum SqsError {
    // any request
    UNKNOWN_OPERATION(Shape.UNKNOWN_OPERATION, "The action %s is not valid for this endpoint."),
    PAGE_NOT_ALLOWED(
            Shape.ACCESS_DENIED,
            "Access to the resource %s is denied. Pages of %s are not among polyqueue.sqs.cors-origins."),
    NOT_JSON(Shape.SERIALIZATION, "The request body is not a valid JSON object."),
    NOT_A_FORM(Shape.SERIALIZATION, "The request is not valid form data."),
    CONTENT_ENCODING(Shape.SERIALIZATION, "The content encoding %s is not supported."),
    NOT_COMPRESSED(Shape.SERIALIZATION, "The request body is not valid gzip data."),
    NOT_CONVERTIBLE(Shape.SERIALIZATION, "%s can not be converted to %s"),
    STRUCTURE_NOT_EXPECTED(Shape.SERIALIZATION, "Start of structure or map found where not expected."),
    LIST_NOT_EXPECTED(Shape.SERIALIZATION, "Start of list found where not expected"),
    NOT_BASE64(Shape.SERIALIZATION, "The value of %s is not valid base64."),
    QUEUE_DOES_NOT_EXIST(Shape.QUEUE_DOES_NOT_EXIST, "The specified queue does not exist."),
    MISSING_PARAMETER(Shape.MISSING_PARAMETER, "The request must contain the parameter %s."),
    INTERNAL_FAILURE(
            Shape.INTERNAL_FAILURE,
            "The request processing has failed because of an unknown error, exception or failure."),
    SERVICE_UNAVAILABLE(Shape.SERVICE_UNAVAILABLE, "The request has failed due to a temporary failure of the server."),
    REQUEST_THROTTLED(Shape.REQUEST_THROTTLED, "Request is throttled."),
    RATE_EXCEEDED(Shape.REQUEST_THROTTLED, "Request is throttled. %s."),

    // signatures and access (contract section 1.9)
    MISSING_AUTHENTICATION_TOKEN(Shape.MISSING_AUTHENTICATION_TOKEN, "Request is missing Authentication Token"),
    INCOMPLETE_SIGNATURE(Shape.INCOMPLETE_SIGNATURE, "%s"),
    UNKNOWN_ACCESS_KEY(Shape.UNRECOGNIZED_CLIENT, "The security token included in the request is invalid."),
    INVALID_SIGNATURE(Shape.INVALID_SIGNATURE, "%s"),
    /** The values are the canonical request and the string to sign, so that clients can compare them with their own. */
    SIGNATURE_DOES_NOT_MATCH(
            Shape.INVALID_SIGNATURE,
            "The request signature we calculated does not match the signature you provided. "
                    + "Check your AWS Secret Access Key and signing method. "
                    + "Consult the service documentation for details.\n\n"
                    + "The Canonical String for this request should have been\n'%s'\n\n"
                    + "The String-to-Sign should have been\n'%s'\n"),
    NOT_AUTHORIZED(Shape.ACCESS_DENIED, "User: %s is not authorized to perform: %s on resource: %s %s"),
    OLD_SIGNATURE(Shape.INVALID_SECURITY, "The request must be signed with Signature Version 4."),

    // queues (contract sections 2.1 to 2.7, 2.20)
    QUEUE_NAME_MISSING("Value for parameter QueueName is invalid. Reason: Must specify a queue name."),
    QUEUE_NAME_EMPTY("Queue name cannot be empty"),
    QUEUE_NAME("Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length"),
    FIFO_QUEUE_NAME("The name of a FIFO queue can only include alphanumeric characters, hyphens, or underscores, "
            + "must end with .fifo suffix and be 1 to 80 in length"),
    QUEUE_EXISTS(
            Shape.QUEUE_NAME_EXISTS,
            "A queue already exists with the same name and a different value for attribute %s"),
    QUEUE_DELETED_RECENTLY(
            Shape.QUEUE_DELETED_RECENTLY,
            "You must wait 60 seconds after deleting a queue before you can create another with the same name."),
    PURGE_IN_PROGRESS(
            Shape.PURGE_QUEUE_IN_PROGRESS, "Only one PurgeQueue operation on %s is allowed every 60 seconds."),
    MAX_RESULTS("Value for parameter MaxResults is invalid. Reason: MaxResults must be an integer between 1 and 1000."),
    MAX_RESULTS_MISSING("MaxResults is a mandatory parameter when you provide a value for NextToken."),
    NEXT_TOKEN("Invalid or expired next token."),
    TOO_MANY_TAGS("Too many tags added for queue %s."),
    TAG_KEY_LENGTH("Tag keys must be between 1 and 128 characters in length."),
    TAG_VALUE_LENGTH("Tag values must be between 0 and 256 characters in length."),
    TAG_KEY_RESERVED("Tag keys must not begin with 'aws:'. This prefix is reserved for internal use."),

    // permissions (contract sections 2.9, 2.10)
    OVER_LIMIT(Shape.OVER_LIMIT, "%s %s were found, maximum allowed is %s."),
    POLICY_OVER_LIMIT(Shape.OVER_LIMIT, "%s %s were found in %s, max allowed is %s"),
    POLICY_TOO_LONG(Shape.OVER_LIMIT, "Submitted policy is over max allowed size."),
    LABEL("Value %s for parameter Label is invalid. Reason: "
            + "Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length."),
    LABEL_EXISTS("Value %s for parameter Label is invalid. Reason: Already exists."),
    LABEL_MISSING("Value %s for parameter Label is invalid. Reason: can't find label%s."),
    ACTION_FOR_OWNERS("Value SQS:%s for parameter ActionName is invalid. Reason: "
            + "Only the queue owner is allowed to invoke this action."),
    ACTION_NOT_KNOWN("Value SQS:%s for parameter ActionName is invalid. Reason: "
            + "Please refer to the appropriate WSDL for a list of valid actions."),
    PRINCIPALS("Value %s for parameter PrincipalId is invalid. Reason: Unable to verify."),

    // move tasks (contract sections 2.18, 2.19)
    RESOURCE_MISSING(Shape.RESOURCE_NOT_FOUND, "The resource that you specified for the %s parameter doesn't exist."),
    ARN_FORMAT("You must use this format to specify the %s: "
            + "arn:<partition>:<service>:<region>:<account-id>:<resource-id>"),
    NOT_A_DEAD_LETTER_QUEUE("Source queue must be configured as a Dead Letter Queue."),
    MOVE_TASK_RUNNING("There is already a task running. "
            + "Only one active task is allowed for a source queue arn at a given time."),
    MOVE_TO_ITSELF("Source queue arn and destination queue arn cannot be the same."),
    MOVE_TO_OTHER_KIND("The source queue and destination queue must be of the same queue type."),
    OUT_OF_RANGE("Value for parameter %s is invalid. Reason: You must enter a number that's between 1 and %s."),
    TASK_HANDLE("Value for parameter TaskHandle is invalid."),
    MOVE_TASK_MISSING(Shape.RESOURCE_NOT_FOUND, "Task does not exist."),
    MOVE_TASK_NOT_ACTIVE("Only active tasks can be cancelled."),

    // queue attributes (contract sections 3.3 to 3.5)
    UNKNOWN_ATTRIBUTE(Shape.INVALID_ATTRIBUTE_NAME, "Unknown Attribute %s."),
    ONLY_ON_FIFO(Shape.INVALID_ATTRIBUTE_NAME, "You can specify the %s only when FifoQueue is set to true."),
    ATTRIBUTE_VALUE(Shape.INVALID_ATTRIBUTE_VALUE, "Invalid value for the parameter %s."),
    QUEUE_TYPE_FIXED(
            Shape.INVALID_ATTRIBUTE_VALUE,
            "Invalid value for the parameter FifoQueue. Reason: Modifying queue type is not supported."),
    TWO_ENCRYPTIONS(
            Shape.INVALID_ATTRIBUTE_NAME,
            "You can use one type of server-side encryption (SSE) at one time. "
                    + "You can either enable KMS SSE or SQS SSE."),
    THROUGHPUT_NEEDS_GROUP_SCOPE(
            Shape.INVALID_ATTRIBUTE_VALUE,
            "The perMessageGroupId value is allowed only when the value for DeduplicationScope is messageGroup"),
    REDRIVE_POLICY("Value %s for parameter RedrivePolicy is invalid. Reason: %s"),
    REDRIVE_POLICY_NOT_JSON(
            Shape.INVALID_ATTRIBUTE_VALUE,
            "Invalid value for the parameter RedrivePolicy. Reason: Redrive policy is not a valid JSON map."),
    REDRIVE_ALLOW_POLICY("Value %s for parameter RedriveAllowPolicy is invalid. Reason: "
            + "Amazon SQS can't create the redrive allow policy. %s"),
    REDRIVE_ALLOW_POLICY_FORMAT(
            Shape.INVALID_ATTRIBUTE_VALUE,
            "Invalid value for the parameter RedriveAllowPolicy. Reason: "
                    + "Amazon SQS can't create the redrive allow policy, as it\u2019s in an unsupported format."),

    // sending messages (contract sections 2.11, 2.12, 4.1, 4.2); some texts differ for an entry of a batch
    MESSAGE_TOO_LONG("One or more parameters are invalid. Reason: Message must be shorter than %s bytes."),
    ENTRY_TOO_LONG("One or more parameters cannot be validated. Reason: Message must be shorter than %s bytes."),
    MESSAGE_CONTENTS(
            Shape.INVALID_MESSAGE_CONTENTS,
            "Invalid characters found. Valid unicode characters are "
                    + "#x9 | #xA | #xD | #x20 to #xD7FF | #xE000 to #xFFFD | #x10000 to #x10FFFF"),
    DELAY_SECONDS("Value %s for parameter DelaySeconds is invalid. Reason: DelaySeconds must be >= 0 and <= 900."),
    WRONG_QUEUE_TYPE("Value %s for parameter %s is invalid. Reason: "
            + "The request include parameter that is not valid for this queue type."),
    ENTRY_WRONG_QUEUE_TYPE("The request include parameter that is not valid for this queue type"),
    DEDUPLICATION_ID_NEEDED("The queue should either have ContentBasedDeduplication enabled or "
            + "MessageDeduplicationId provided explicitly"),
    ENTRY_MESSAGE_GROUP_MISSING("The request must contain the parameter MessageGroupId."),
    IDENTIFIER("Value %1$s for parameter %2$s is invalid. Reason: "
            + "%2$s can only include alphanumeric and punctuation characters. 1 to 128 in length."),
    ENTRY_IDENTIFIER("%s can only include alphanumeric and punctuation characters. 1 to 128 in length"),

    // message attributes (contract section 4.2); the first value is "user" or "system" where the texts say message (%s)
    TOO_MANY_ATTRIBUTES("Number of message attributes [%s] exceeds the allowed maximum [10]."),
    ATTRIBUTE_NAME_EMPTY("The request must contain non-empty message (%s) attribute names."),
    ATTRIBUTE_NAME("Message (%s) attribute name must %s."),
    ATTRIBUTE_NAME_RESERVED("You can't use message attribute names beginning with 'AWS.' or 'Amazon'. "
            + "These strings are reserved for internal use."),
    ATTRIBUTE_NAME_CHARACTERS("The message attribute name '%s' is invalid. Attribute name can contain "
            + "A-Z, a-z, 0-9, underscore (_), hyphen (-), and period (.) characters."),
    SYSTEM_ATTRIBUTE_NAME("Message system attribute name '%s' is invalid."),
    ATTRIBUTE_TYPE_EMPTY("The message (%s) attribute '%s' must contain a non-empty message attribute type."),
    ATTRIBUTE_TYPE_TOO_LONG("Message (%s) attribute type must be shorter than 256 bytes."),
    ATTRIBUTE_TYPE("The type of message (%s) attribute '%s' is invalid. "
            + "You must use only the following supported type prefixes: %s."),
    ATTRIBUTE_WITHOUT_VALUE("The message (%s) attribute '%s' must contain a non-empty message attribute value."),
    ATTRIBUTE_FIELD("Message (%s) attribute '%s' with type '%s' must use field '%s'."),
    ATTRIBUTE_TEXT_EMPTY("Message (%s) attribute '%s' must contain a non-empty value of type '%s'."),
    ATTRIBUTE_BINARY_EMPTY("The message attribute '%s' must contain non-empty message attribute value "
            + "for message attribute type 'Binary'."),
    ATTRIBUTE_NUMBER("Can't cast the value of message (%s) attribute '%s' to a number."),
    ATTRIBUTE_CHARACTERS(MESSAGE_CONTENTS.text),
    ATTRIBUTE_LISTS(
            Shape.UNSUPPORTED_OPERATION, "Message attribute list values in SendMessage operation are not supported."),

    // batches (contract sections 2.12, 2.15, 2.17)
    EMPTY_BATCH(Shape.EMPTY_BATCH_REQUEST, "There should be at least one %s in the request."),
    TOO_MANY_ENTRIES(Shape.TOO_MANY_ENTRIES, "Maximum number of entries per request are 10. You have sent %s."),
    BATCH_ENTRY_ID(
            Shape.INVALID_BATCH_ENTRY_ID,
            "A batch entry id can only contain alphanumeric characters, hyphens and underscores. "
                    + "It can be at most 80 letters long."),
    REPEATED_ENTRY_ID(Shape.BATCH_ENTRY_IDS_NOT_DISTINCT, "Id %s repeated."),
    BATCH_TOO_LONG(
            Shape.BATCH_REQUEST_TOO_LONG, "Batch requests cannot be longer than %s bytes. You have sent %s bytes."),

    // receiving, deleting and changing visibility (contract sections 2.13 to 2.17)
    MAX_NUMBER_OF_MESSAGES(
            "Value %s for parameter MaxNumberOfMessages is invalid. Reason: Must be between 1 and 10, if provided."),
    WAIT_TIME_SECONDS(
            "Value %s for parameter WaitTimeSeconds is invalid. Reason: Must be >= 0 and <= 20, if provided."),
    RECEIVE_VISIBILITY_TIMEOUT(
            "Value %s for parameter VisibilityTimeout is invalid. Reason: Must be >= 0 and <= 43200, if provided."),
    TOO_MANY_IN_FLIGHT(
            Shape.OVER_LIMIT,
            "Too many messages have been received without being deleted.\n"
                    + "Please delete your received messages or let them timeout before receiving more."),
    ATTEMPT_SPOILT("Value %s for parameter ReceiveRequestAttemptId is invalid. Reason: "
            + "The receiveRequestAttemptId is not valid anymore since the receive call is not retryable."),
    VISIBILITY_TIMEOUT("Value %s for parameter VisibilityTimeout is invalid. Reason: Must be between 0 and 43200."),
    ENTRY_VISIBILITY_TIMEOUT("Value %s for parameter VisibilityTimeout is invalid. Reason: "
            + "VisibilityTimeout must be an integer between 0 and 43200."),
    TOTAL_VISIBILITY_TIMEOUT("Value %s for parameter VisibilityTimeout is invalid. Reason: "
            + "Total VisibilityTimeout for the message is beyond the limit [43200 seconds]"),
    RECEIPT_HANDLE(Shape.RECEIPT_HANDLE_IS_INVALID, "The input receipt handle \"%s\" is not a valid receipt handle."),
    RECEIPT_HANDLE_OF_OTHER_QUEUE(
            Shape.RECEIPT_HANDLE_IS_INVALID, "The receipt handle \"%s\" is not valid for this queue."),
    RECEIPT_HANDLE_EXPIRED("Value %s for parameter ReceiptHandle is invalid. Reason: The receipt handle has expired."),
    MESSAGE_GONE("Value %s for parameter ReceiptHandle is invalid. Reason: "
            + "Message does not exist or is not available for visibility timeout change.");

    private static final String MODEL = "com.amazonaws.sqs#";
    private static final String FRAMEWORK = "com.amazon.coral.service#";

    private final Shape shape;
    private final String text;

    SqsError(String text) {
        this(Shape.INVALID_PARAMETER_VALUE, text);
    }

    SqsError(Shape shape, String text) {
        this.shape = shape;
        this.text = text;
    }

    /** @param values take the places in the text, in this order */
    public SqsException exception(Object... values) {
        return new SqsException(shape, values.length == 0 ? text : text.formatted(values));
    }

    /** The error types: the name in JSON answers, the code that clients see, and the status. */
    public enum Shape {
        QUEUE_DOES_NOT_EXIST(MODEL, "QueueDoesNotExist", "AWS.SimpleQueueService.NonExistentQueue", 400),
        QUEUE_NAME_EXISTS(MODEL, "QueueNameExists", "QueueAlreadyExists", 400),
        QUEUE_DELETED_RECENTLY(MODEL, "QueueDeletedRecently", "AWS.SimpleQueueService.QueueDeletedRecently", 400),
        PURGE_QUEUE_IN_PROGRESS(MODEL, "PurgeQueueInProgress", "AWS.SimpleQueueService.PurgeQueueInProgress", 403),
        RECEIPT_HANDLE_IS_INVALID(MODEL, "ReceiptHandleIsInvalid", "ReceiptHandleIsInvalid", 404),
        EMPTY_BATCH_REQUEST(MODEL, "EmptyBatchRequest", "AWS.SimpleQueueService.EmptyBatchRequest", 400),
        TOO_MANY_ENTRIES(
                MODEL, "TooManyEntriesInBatchRequest", "AWS.SimpleQueueService.TooManyEntriesInBatchRequest", 400),
        INVALID_BATCH_ENTRY_ID(MODEL, "InvalidBatchEntryId", "AWS.SimpleQueueService.InvalidBatchEntryId", 400),
        BATCH_ENTRY_IDS_NOT_DISTINCT(
                MODEL, "BatchEntryIdsNotDistinct", "AWS.SimpleQueueService.BatchEntryIdsNotDistinct", 400),
        BATCH_REQUEST_TOO_LONG(MODEL, "BatchRequestTooLong", "AWS.SimpleQueueService.BatchRequestTooLong", 400),
        UNSUPPORTED_OPERATION(MODEL, "UnsupportedOperation", "AWS.SimpleQueueService.UnsupportedOperation", 400),
        OVER_LIMIT(MODEL, "OverLimit", "OverLimit", 403),
        RESOURCE_NOT_FOUND(MODEL, "ResourceNotFoundException", "ResourceNotFoundException", 404),
        REQUEST_THROTTLED(MODEL, "RequestThrottled", "RequestThrottled", 403),
        INVALID_ATTRIBUTE_NAME(MODEL, "InvalidAttributeName", "InvalidAttributeName", 400),
        INVALID_ATTRIBUTE_VALUE(MODEL, "InvalidAttributeValue", "InvalidAttributeValue", 400),
        INVALID_MESSAGE_CONTENTS(MODEL, "InvalidMessageContents", "InvalidMessageContents", 400),
        INVALID_PARAMETER_VALUE(FRAMEWORK, "InvalidParameterValueException", "InvalidParameterValue", 400),
        MISSING_PARAMETER(FRAMEWORK, "MissingRequiredParameterException", "MissingParameter", 400),
        SERIALIZATION(FRAMEWORK, "SerializationException", "MalformedInput", 400),
        ACCESS_DENIED(FRAMEWORK, "AccessDeniedException", "AccessDenied", 403),
        MISSING_AUTHENTICATION_TOKEN(
                FRAMEWORK, "MissingAuthenticationTokenException", "MissingAuthenticationToken", 403),
        INCOMPLETE_SIGNATURE(FRAMEWORK, "IncompleteSignatureException", "IncompleteSignature", 400),
        UNRECOGNIZED_CLIENT(FRAMEWORK, "UnrecognizedClientException", "InvalidClientTokenId", 403),
        INVALID_SIGNATURE(FRAMEWORK, "InvalidSignatureException", "SignatureDoesNotMatch", 403),
        INVALID_SECURITY(MODEL, "InvalidSecurity", "InvalidSecurity", 403),
        UNKNOWN_OPERATION(FRAMEWORK, "UnknownOperationException", "InvalidAction", 400),
        INTERNAL_FAILURE(FRAMEWORK, "InternalFailure", "InternalFailure", 500),
        SERVICE_UNAVAILABLE(FRAMEWORK, "ServiceUnavailable", "ServiceUnavailable", 503);

        private final String type;
        private final String code;
        private final int status;

        Shape(String namespace, String name, String code, int status) {
            this.type = namespace + name;
            this.code = code;
            this.status = status;
        }

        /** The {@code __type} of a JSON answer. */
        public String type() {
            return type;
        }

        /** The error code that clients see, without a namespace. */
        public String code() {
            return code;
        }

        public int status() {
            return status;
        }

        /** Whether the client caused the error. */
        public boolean senderFault() {
            return status < 500;
        }
    }
}
