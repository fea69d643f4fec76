package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.platform.http.ErrorMessages;

/**
 * The errors of SQS, besides the {@link AwsError}s (contract sections 1.4 and 2 to 4). Values replace {@code %s} in the
 * texts. Odd spelling and doubled full stops are copied from SQS. Errors without a shape are invalid parameter values.
 */
public enum SqsError {
    // any request
    QUEUE_DOES_NOT_EXIST(SqsErrorShape.QUEUE_DOES_NOT_EXIST, "The specified queue does not exist."),
    MISSING_PARAMETER(AwsErrorShape.MISSING_PARAMETER, "The request must contain the parameter %s."),
    REQUEST_THROTTLED(SqsErrorShape.REQUEST_THROTTLED, "Request is throttled."),
    RATE_EXCEEDED(SqsErrorShape.REQUEST_THROTTLED, "Request is throttled. %s."),

    // signatures and access (contract section 1.9)
    OLD_SIGNATURE(SqsErrorShape.INVALID_SECURITY, "The request must be signed with Signature Version 4."),

    // queues (contract sections 2.1 to 2.7, 2.20)
    QUEUE_NAME_MISSING("Value for parameter QueueName is invalid. Reason: Must specify a queue name."),
    QUEUE_NAME_EMPTY("Queue name cannot be empty"),
    QUEUE_NAME("Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length"),
    FIFO_QUEUE_NAME("The name of a FIFO queue can only include alphanumeric characters, hyphens, or underscores, "
            + "must end with .fifo suffix and be 1 to 80 in length"),
    QUEUE_EXISTS(
            SqsErrorShape.QUEUE_NAME_EXISTS,
            "A queue already exists with the same name and a different value for attribute %s"),
    QUEUE_EXISTS_WITH_OTHER_TAGS(
            SqsErrorShape.QUEUE_NAME_EXISTS,
            "A queue already exists with the same name and a different value for tags"),
    QUEUE_DELETED_RECENTLY(
            SqsErrorShape.QUEUE_DELETED_RECENTLY,
            "You must wait 60 seconds after deleting a queue before you can create another with the same name."),
    PURGE_IN_PROGRESS(
            SqsErrorShape.PURGE_QUEUE_IN_PROGRESS, "Only one PurgeQueue operation on %s is allowed every 60 seconds."),
    MAX_RESULTS("Value for parameter MaxResults is invalid. Reason: MaxResults must be an integer between 1 and 1000."),
    MAX_RESULTS_MISSING("MaxResults is a mandatory parameter when you provide a value for NextToken."),
    NEXT_TOKEN("Invalid or expired next token."),
    TOO_MANY_TAGS("Too many tags added for queue %s."),
    INVALID_TAG("%s"),
    NO_TAG_KEYS("Tag keys must be between 1 and 128 characters in length."),

    // permissions (contract sections 2.9, 2.10)
    OVER_LIMIT(SqsErrorShape.OVER_LIMIT, "%s %s were found, maximum allowed is %s."),
    POLICY_OVER_LIMIT(SqsErrorShape.OVER_LIMIT, "%s %s were found in %s, max allowed is %s"),
    POLICY_TOO_LONG(SqsErrorShape.OVER_LIMIT, "Submitted policy is over max allowed size."),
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
    RESOURCE_MISSING(
            SqsErrorShape.RESOURCE_NOT_FOUND, "The resource that you specified for the %s parameter doesn't exist."),
    ARN_FORMAT("You must use this format to specify the %s: "
            + "arn:<partition>:<service>:<region>:<account-id>:<resource-id>"),
    NOT_A_DEAD_LETTER_QUEUE("Source queue must be configured as a Dead Letter Queue."),
    MOVE_TASK_RUNNING("There is already a task running. "
            + "Only one active task is allowed for a source queue arn at a given time."),
    MOVE_TO_ITSELF("Source queue arn and destination queue arn cannot be the same."),
    MOVE_TO_OTHER_KIND("The source queue and destination queue must be of the same queue type."),
    OUT_OF_RANGE("Value for parameter %s is invalid. Reason: You must enter a number that's between 1 and %s."),
    TASK_HANDLE("Value for parameter TaskHandle is invalid."),
    MOVE_TASK_MISSING(SqsErrorShape.RESOURCE_NOT_FOUND, "Task does not exist."),
    MOVE_TASK_NOT_ACTIVE("Only active tasks can be cancelled."),

    // queue attributes (contract sections 3.3 to 3.5)
    UNKNOWN_ATTRIBUTE(SqsErrorShape.INVALID_ATTRIBUTE_NAME, "Unknown Attribute %s."),
    ONLY_ON_FIFO(SqsErrorShape.INVALID_ATTRIBUTE_NAME, "You can specify the %s only when FifoQueue is set to true."),
    ATTRIBUTE_VALUE(SqsErrorShape.INVALID_ATTRIBUTE_VALUE, "Invalid value for the parameter %s."),
    QUEUE_TYPE_FIXED(
            SqsErrorShape.INVALID_ATTRIBUTE_VALUE,
            "Invalid value for the parameter FifoQueue. Reason: Modifying queue type is not supported."),
    TWO_ENCRYPTIONS(
            SqsErrorShape.INVALID_ATTRIBUTE_NAME,
            "You can use one type of server-side encryption (SSE) at one time. "
                    + "You can either enable KMS SSE or SQS SSE."),
    THROUGHPUT_NEEDS_GROUP_SCOPE(
            SqsErrorShape.INVALID_ATTRIBUTE_VALUE,
            "The perMessageGroupId value is allowed only when the value for DeduplicationScope is messageGroup"),
    REDRIVE_POLICY("Value %s for parameter RedrivePolicy is invalid. Reason: %s"),
    REDRIVE_POLICY_NOT_JSON(
            SqsErrorShape.INVALID_ATTRIBUTE_VALUE,
            "Invalid value for the parameter RedrivePolicy. Reason: Redrive policy is not a valid JSON map."),
    REDRIVE_ALLOW_POLICY("Value %s for parameter RedriveAllowPolicy is invalid. Reason: "
            + "Amazon SQS can't create the redrive allow policy. %s"),
    REDRIVE_ALLOW_POLICY_FORMAT(
            SqsErrorShape.INVALID_ATTRIBUTE_VALUE,
            "Invalid value for the parameter RedriveAllowPolicy. Reason: "
                    + "Amazon SQS can't create the redrive allow policy, as it\u2019s in an unsupported format."),

    // sending messages (contract sections 2.11, 2.12, 4.1, 4.2); some texts differ for a batch entry
    MESSAGE_TOO_LONG("One or more parameters are invalid. Reason: Message must be shorter than %s bytes."),
    ENTRY_TOO_LONG("One or more parameters cannot be validated. Reason: Message must be shorter than %s bytes."),
    MESSAGE_CONTENTS(
            SqsErrorShape.INVALID_MESSAGE_CONTENTS,
            "Invalid binary character '#x%X' was found in the message body, the set of allowed characters is "
                    + "#x9 | #xA | #xD | [#x20-#xD7FF] | [#xE000-#xFFFD] | [#x10000-#x10FFFF]."),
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
    ATTRIBUTE_NAME_REPEATED("Message (%s) attribute name '%s' already exists."),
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
    ATTRIBUTE_CHARACTERS("Message (%s) attribute '%s' contains invalid binary character '#x%X', "
            + "the set of allowed characters is "
            + "#x9 | #xA | #xD | [#x20-#xD7FF] | [#xE000-#xFFFD] | [#x10000-#x10FFFF]."),
    ATTRIBUTE_LISTS(
            SqsErrorShape.UNSUPPORTED_OPERATION,
            "Message attribute list values in SendMessage operation are not supported."),

    // batches (contract sections 2.12, 2.15, 2.17)
    EMPTY_BATCH(SqsErrorShape.EMPTY_BATCH_REQUEST, "There should be at least one %s in the request."),
    TOO_MANY_ENTRIES(SqsErrorShape.TOO_MANY_ENTRIES, "Maximum number of entries per request are 10. You have sent %s."),
    BATCH_ENTRY_ID(
            SqsErrorShape.INVALID_BATCH_ENTRY_ID,
            "A batch entry id can only contain alphanumeric characters, hyphens and underscores. "
                    + "It can be at most 80 letters long."),
    REPEATED_ENTRY_ID(SqsErrorShape.BATCH_ENTRY_IDS_NOT_DISTINCT, "Id %s repeated."),
    BATCH_TOO_LONG(
            SqsErrorShape.BATCH_REQUEST_TOO_LONG,
            "Batch requests cannot be longer than %s bytes. You have sent %s bytes."),

    // receiving, deleting and changing visibility (contract sections 2.13 to 2.17)
    MAX_NUMBER_OF_MESSAGES(
            "Value %s for parameter MaxNumberOfMessages is invalid. Reason: Must be between 1 and 10, if provided."),
    WAIT_TIME_SECONDS(
            "Value %s for parameter WaitTimeSeconds is invalid. Reason: Must be >= 0 and <= 20, if provided."),
    RECEIVE_VISIBILITY_TIMEOUT(
            "Value %s for parameter VisibilityTimeout is invalid. Reason: Must be >= 0 and <= 43200, if provided."),
    TOO_MANY_IN_FLIGHT(
            SqsErrorShape.OVER_LIMIT,
            "Too many messages have been received without being deleted.\n"
                    + "Please delete your received messages or let them timeout before receiving more."),
    ATTEMPT_NOT_REPEATABLE("Value %s for parameter ReceiveRequestAttemptId is invalid. Reason: "
            + "The receiveRequestAttemptId is not valid anymore since the receive call is not retryable."),
    VISIBILITY_TIMEOUT("Value %s for parameter VisibilityTimeout is invalid. Reason: Must be between 0 and 43200."),
    ENTRY_VISIBILITY_TIMEOUT("Value %s for parameter VisibilityTimeout is invalid. Reason: "
            + "VisibilityTimeout must be an integer between 0 and 43200."),
    TOTAL_VISIBILITY_TIMEOUT("Value %s for parameter VisibilityTimeout is invalid. Reason: "
            + "Total VisibilityTimeout for the message is beyond the limit [43200 seconds]"),
    RECEIPT_HANDLE(
            SqsErrorShape.RECEIPT_HANDLE_IS_INVALID, "The input receipt handle \"%s\" is not a valid receipt handle."),
    RECEIPT_HANDLE_OF_OTHER_QUEUE(
            SqsErrorShape.RECEIPT_HANDLE_IS_INVALID, "The receipt handle \"%s\" is not valid for this queue."),
    RECEIPT_HANDLE_EXPIRED("Value %s for parameter ReceiptHandle is invalid. Reason: The receipt handle has expired."),
    MESSAGE_GONE("Value %s for parameter ReceiptHandle is invalid. Reason: "
            + "Message does not exist or is not available for visibility timeout change."),
    // clients compare the code and the whole text of these two
    ENTRY_RECEIPT_HANDLE_EXPIRED(SqsErrorShape.RECEIPT_HANDLE_IS_INVALID, "The receipt handle has expired"),
    ENTRY_MESSAGE_GONE(
            SqsErrorShape.RECEIPT_HANDLE_IS_INVALID,
            "Message does not exist or is not available for visibility timeout change");

    private final ErrorShape shape;
    private final String text;

    SqsError(String text) {
        this(AwsErrorShape.INVALID_PARAMETER_VALUE, text);
    }

    SqsError(ErrorShape shape, String text) {
        this.shape = shape;
        this.text = text;
    }

    /** @param values replace the placeholders in the text, in this order */
    public AwsException exception(Object... values) {
        return new AwsException(shape, values.length == 0 ? text : ErrorMessages.format(text, values));
    }
}
