package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.platform.http.ErrorMessages;

/**
 * The errors of SNS, besides the {@link AwsError}s (contract section 1.4). Values replace {@code %s} in the texts.
 * Errors without a shape are invalid parameters, and their text follows {@code Invalid parameter: }.
 */
public enum SnsError {
    // any request
    INVALID_PARAMETER("%s"),
    MISSING_ARN("%s Reason: no value for required parameter"),
    SHORT_ARN("%s Reason: An ARN must have at least 6 elements, not %s"),
    MISSING_MEMBER(
            SnsErrorShape.VALIDATION_ERROR,
            "1 validation error detected: Value null at '%s' failed to satisfy constraint: Member must not be null"),
    TOPIC_NOT_FOUND(SnsErrorShape.NOT_FOUND, "Topic does not exist"),
    SUBSCRIPTION_NOT_FOUND(SnsErrorShape.NOT_FOUND, "Subscription does not exist"),
    NOT_AUTHORIZED(
            SnsErrorShape.AUTHORIZATION_ERROR, "User: %s is not authorized to perform: SNS:%s on resource: %s %s"),
    NOT_SUPPORTED(
            AwsErrorShape.UNKNOWN_OPERATION,
            "Polyqueue does not support %s. It supports topics and subscriptions, but not SMS settings"
                    + " or mobile push."),
    STS_NOT_SUPPORTED(
            AwsErrorShape.UNKNOWN_OPERATION,
            "Polyqueue does not support %s. The only STS action it supports is GetCallerIdentity."),
    THROTTLED(SnsErrorShape.THROTTLING, "Rate exceeded"),
    RATE_EXCEEDED(SnsErrorShape.THROTTLING, "Rate exceeded. %s."),
    INTERNAL_ERROR(AwsErrorShape.INTERNAL_ERROR, "Request could not be completed"),

    // topics (contract section 2)
    TOPIC_NAME("Topic Name"),
    TOPIC_EXISTS("Attributes Reason: Topic already exists with different attributes"),
    TOPIC_EXISTS_WITH_OTHER_TAGS("Tags Reason: Topic already exists with different tags"),
    TOPIC_HAS_ARCHIVE(SnsErrorShape.INVALID_STATE, "Invalid state: Cannot delete a topic with an ArchivePolicy"),
    DUPLICATED_TAG_KEYS("Duplicated keys are not allowed."),
    INVALID_TAG("Tags Reason: %s"),
    TAG_CHARACTERS("Tags Reason: The given tag(s) contain invalid characters"),
    TOO_MANY_TAGS(SnsErrorShape.TAG_LIMIT_EXCEEDED, "Could not complete request: tag quota of per resource exceeded"),
    RESOURCE_NOT_FOUND(SnsErrorShape.RESOURCE_NOT_FOUND, "Resource does not exist"),
    STATEMENT_EXISTS("Statement already exists"),
    ACTION_OUT_OF_SCOPE("Policy statement action out of service scope!"),

    // subscriptions (contract section 3)
    SUBSCRIPTION_ID("SubscriptionId"),
    UNKNOWN_PROTOCOL("Amazon SNS does not support this protocol string: %s"),
    PROTOCOL_NOT_FIFO("Invalid protocol type: %s"),
    PROTOCOL_NOT_FOR_LARGE_MESSAGES(
            "Protocol Reason: %s is not supported by a topic whose MaximumMessageSize is above 262144 bytes"),
    ENDPOINT("Endpoint"),
    SQS_ENDPOINT("SQS endpoint ARN"),
    SMS_ENDPOINT(SnsErrorShape.INVALID_PARAMETER, "Invalid SMS endpoint: %s"),
    ENDPOINT_OF_OTHER_PROTOCOL("Endpoint must match the specified protocol"),
    HOST_NOT_ALLOWED("Endpoint Reason: %s"),
    /** SNS doubles the prefix. */
    FIFO_QUEUE_OF_STANDARD_TOPIC(
            "Invalid parameter: Endpoint Reason: FIFO SQS Queues can not be subscribed to standard SNS topics"),
    SUBSCRIPTION_EXISTS("Attributes Reason: Subscription already exists with different attributes"),
    MALFORMED_TOKEN(SnsErrorShape.INVALID_PARAMETER, "Invalid token"),
    UNKNOWN_TOKEN("Token"),
    UNSUBSCRIBE_NEEDS_OWNER(
            SnsErrorShape.AUTHORIZATION_ERROR,
            "Only a signed request from the owner of the topic or of the subscription can unsubscribe it"),

    // publishing (contract section 4)
    NO_PLATFORM_ENDPOINT("TargetArn Reason: No endpoint found for the target arn specified"),
    PHONE_NUMBER("PhoneNumber Reason: %s is not valid to publish to"),
    SMS_NOT_KEPT(
            AwsErrorShape.UNKNOWN_OPERATION,
            "Text messages are recorded only by the test tools. To turn them on, set POLYQUEUE_TEST_TOOLS=true"),
    EMPTY_MESSAGE("Empty message"),
    MESSAGE_TOO_LONG("Message too long"),
    STRUCTURE_NOT_JSON("Message Structure - JSON message body failed to parse"),
    STRUCTURE_WITHOUT_DEFAULT("Message Structure - No default entry in JSON message body"),
    MESSAGE_GROUP_NEEDED("The MessageGroupId parameter is required for FIFO topics"),
    DEDUPLICATION_ID_NEEDED("The topic should either have ContentBasedDeduplication enabled or MessageDeduplicationId"
            + " provided explicitly"),
    DEDUPLICATION_ID_NOT_ALLOWED("MessageDeduplicationId Reason: The request includes MessageDeduplicationId parameter"
            + " that is not valid for this topic type"),

    // message attributes (contract section 4.2)
    ATTRIBUTE_NAME_EMPTY(SnsErrorShape.PARAMETER_VALUE_INVALID, "The message attribute name must not be empty."),
    ATTRIBUTE_NAME_TOO_LONG(
            SnsErrorShape.PARAMETER_VALUE_INVALID, "Length of message attribute name must be less than 256 bytes."),
    ATTRIBUTE_NAME_CHARACTER(
            SnsErrorShape.PARAMETER_VALUE_INVALID,
            "Invalid non-alphanumeric character '#x%X' was found in the message attribute name. Can only include"
                    + " alphanumeric characters, hyphens, underscores, or dots."),
    ATTRIBUTE_NAME_DOT(
            SnsErrorShape.PARAMETER_VALUE_INVALID, "Invalid message attribute name %s with character '.' was found."),
    ATTRIBUTE_NAME_DOTS(
            SnsErrorShape.PARAMETER_VALUE_INVALID, "Message attribute name can not have successive '.' character."),
    ATTRIBUTE_NAME_RESERVED(
            SnsErrorShape.PARAMETER_VALUE_INVALID,
            "Message attribute names starting with 'AWS.' or 'Amazon.' are reserved for use by Amazon."),
    ATTRIBUTE_TYPE(
            SnsErrorShape.PARAMETER_VALUE_INVALID,
            "The message attribute '%s' has an invalid message attribute type, the set of supported type prefixes is"
                    + " Binary, Number, and String."),
    ATTRIBUTE_EMPTY(
            SnsErrorShape.PARAMETER_VALUE_INVALID,
            "The message attribute '%s' must contain non-empty message attribute value for message attribute type"
                    + " '%s'."),
    ATTRIBUTE_FIELD(
            SnsErrorShape.PARAMETER_VALUE_INVALID, "The message attribute '%s' with type '%s' must use field '%s'."),
    ATTRIBUTE_NUMBER(SnsErrorShape.PARAMETER_VALUE_INVALID, "Could not cast message attribute '%s' value to number."),

    // batches (contract section 4.3)
    EMPTY_BATCH(SnsErrorShape.EMPTY_BATCH_REQUEST, "The batch request doesn't contain any entries."),
    TOO_MANY_ENTRIES(
            SnsErrorShape.TOO_MANY_ENTRIES_IN_BATCH_REQUEST,
            "The batch request contains more entries than permissible."),
    ENTRY_ID_TOO_LONG(
            SnsErrorShape.INVALID_BATCH_ENTRY_ID, "The Id of a batch entry in the batch request is too long: %s"),
    ENTRY_ID_CHARACTER(
            SnsErrorShape.INVALID_BATCH_ENTRY_ID,
            "The Id of a batch entry in the batch request contains an impermissible character: %s"),
    REPEATED_ENTRY_ID(
            SnsErrorShape.BATCH_ENTRY_IDS_NOT_DISTINCT, "Two or more batch entries in the request have the same Id."),
    BATCH_TOO_LONG(
            SnsErrorShape.BATCH_REQUEST_TOO_LONG,
            "The length of all the messages put together is more than the limit.");

    private final ErrorShape shape;
    private final String text;

    SnsError(String text) {
        this(SnsErrorShape.INVALID_PARAMETER, "Invalid parameter: " + text);
    }

    SnsError(ErrorShape shape, String text) {
        this.shape = shape;
        this.text = text;
    }

    /** An invalid parameter error, which the contract abbreviates as IP. */
    public static AwsException invalidParameter(String text) {
        return INVALID_PARAMETER.exception(text);
    }

    /** An invalid attribute error, which the contract abbreviates as IPA. */
    public static InvalidAttributeException invalidAttribute(String text) {
        return new InvalidAttributeException(text);
    }

    /** @param values replace the placeholders in the text, in this order */
    public AwsException exception(Object... values) {
        return new AwsException(shape, ErrorMessages.format(text, values));
    }
}
