package dev.polyqueue.api.mns.error;

import org.springframework.util.StringUtils;

/**
 * Creates every MNS error (contract section 1.11). Where Alibaba's error table has a text, it is used with its
 * mistakes, because some clients compare it.
 */
public final class MnsErrors {

    private MnsErrors() {}

    // Requests

    /** The URL cannot be read, or names no operation. */
    public static MnsException invalidRequestUrl() {
        return new MnsException(ErrorCode.INVALID_REQUEST_URL, "Http request URL format invalid.");
    }

    public static MnsException invalidQueryString(String item) {
        return new MnsException(
                ErrorCode.INVALID_QUERY_STRING, "Http request URL contains invalid querystring item \"" + item + "\".");
    }

    public static MnsException invalidVersion(String version) {
        return new MnsException(
                ErrorCode.INVALID_VERSION_HEADER,
                "x-mns-version must be 2015-06-06 (XML) or 2026-04-09 (JSON), not " + version);
    }

    /** The body is not XML, or not the document that the operation expects. */
    public static MnsException malformedXml() {
        return new MnsException(ErrorCode.MALFORMED_XML, "The XML you provided was not well-formed.");
    }

    /** An element is missing, or has markup instead of text. */
    public static MnsException invalidElement(String name) {
        return invalidArgument("The XML you provided did not validate against our published schema, cause by \"" + name
                + "\" Element.");
    }

    /** A value is out of range or of the wrong kind. */
    public static MnsException invalidArgument(String message) {
        return new MnsException(ErrorCode.INVALID_ARGUMENT, message);
    }

    /** The name implies the unit. A text without a unit has no final period either. */
    public static MnsException outOfRange(String name, long low, long high) {
        boolean isDuration = name.matches("(?i).*(seconds|timeout|period)");
        String unit = isDuration ? " seconds." : name.endsWith("MessageSize") ? " bytes." : "";
        return invalidArgument("The value of " + name + " should between " + low + " and " + high + unit);
    }

    public static MnsException requestTooLarge(int maxBytes) {
        return invalidArgument("The request must not be larger than " + maxBytes + " bytes");
    }

    // Credentials

    public static MnsException missingAuthorization() {
        return new MnsException(ErrorCode.MISSING_AUTHORIZATION_HEADER, "Authorization header is required.");
    }

    public static MnsException invalidAuthorization() {
        return new MnsException(ErrorCode.INVALID_AUTHORIZATION_HEADER, "The Authorization header format is invalid.");
    }

    public static MnsException missingDate() {
        return new MnsException(ErrorCode.MISSING_DATE_HEADER, "Date header is required.");
    }

    public static MnsException invalidDate() {
        return new MnsException(ErrorCode.INVALID_DATE_HEADER, "The Date header format is invalid.");
    }

    public static MnsException timeExpired() {
        return new MnsException(ErrorCode.TIME_EXPIRED, "The http request you sent is expired.");
    }

    public static MnsException unknownAccessKey() {
        return new MnsException(ErrorCode.INVALID_ACCESS_KEY_ID, "The access Id you provided is not exist.");
    }

    /** @param stringToSign the text that the signature should cover */
    public static MnsException wrongSignature(String stringToSign) {
        return new MnsException(
                ErrorCode.SIGNATURE_DOES_NOT_MATCH,
                "The request signature we calculated does not match the signature you provided. Check your key and signing"
                        + " method.",
                stringToSign);
    }

    /** @param what completes "This key may not" */
    public static MnsException accessDenied(String what) {
        return new MnsException(
                ErrorCode.ACCESS_DENIED,
                "The OwnerId that your Access Key Id associated to is forbidden for this operation. This key may not "
                        + what);
    }

    public static MnsException pageNotAllowed(String reason) {
        return new MnsException(ErrorCode.ACCESS_DENIED, reason);
    }

    public static MnsException invalidDigest() {
        return new MnsException(ErrorCode.INVALID_DIGEST, "The Content-MD5 you specified is invalid.");
    }

    // Queues

    public static MnsException invalidQueueName() {
        return new MnsException(ErrorCode.INVALID_QUEUE_NAME, invalidName("queue", "alpha"));
    }

    public static MnsException queueNameLength() {
        return new MnsException(ErrorCode.QUEUE_NAME_LENGTH_ERROR, "Queue name length should between 1 and 256.");
    }

    public static MnsException noQueue() {
        return new MnsException(ErrorCode.QUEUE_NOT_EXIST, "The queue name you provided is not exist.");
    }

    public static MnsException queueExists() {
        return new MnsException(ErrorCode.QUEUE_ALREADY_EXIST, "The queue you want to create is already exist.");
    }

    // Messages

    /** There is no message to receive, or the receipt handle has expired. */
    public static MnsException noMessage() {
        return new MnsException(ErrorCode.MESSAGE_NOT_EXIST, "Message not exist.");
    }

    public static MnsException missingMessageGroup() {
        return new MnsException(
                ErrorCode.FIFO_MISSING_MESSAGE_GROUP_ID, "A message for a FIFO queue needs a MessageGroupId");
    }

    /** A required parameter of the query is absent. */
    public static MnsException missingParameter(String name) {
        ErrorCode code = switch (name) {
            case "ReceiptHandle" -> ErrorCode.MISSING_RECEIPT_HANDLE;
            case "VisibilityTimeout" -> ErrorCode.MISSING_VISIBILITY_TIMEOUT;
            default -> ErrorCode.INVALID_ARGUMENT;
        };
        return new MnsException(code, name + " is required.");
    }

    public static MnsException receiptHandle() {
        return new MnsException(ErrorCode.RECEIPT_HANDLE_ERROR, "The receipt handle you provide is not valid.");
    }

    // Topics and subscriptions

    public static MnsException invalidTopicName() {
        return new MnsException(ErrorCode.TOPIC_NAME_INVALID, invalidName("topic", "alpha or digit"));
    }

    public static MnsException topicNameLength() {
        return new MnsException(ErrorCode.TOPIC_NAME_LENGTH_ERROR, "Topic name length should between 1 and 256.");
    }

    public static MnsException noTopic() {
        return new MnsException(ErrorCode.TOPIC_NOT_EXIST, "The topic name you provided is not exist.");
    }

    public static MnsException topicExists() {
        return new MnsException(ErrorCode.TOPIC_ALREADY_EXIST, "The topic you want to create already exists.");
    }

    public static MnsException invalidSubscriptionName() {
        return new MnsException(ErrorCode.SUBSCRIPTION_NAME_INVALID, invalidName("subscription", "alpha or digit"));
    }

    public static MnsException subscriptionNameLength() {
        return new MnsException(
                ErrorCode.SUBSCRIPTION_NAME_LENGTH_ERROR, "Subscription name length should between 1 and 255.");
    }

    public static MnsException noSubscription() {
        return new MnsException(ErrorCode.SUBSCRIPTION_NOT_EXIST, "The subscription name you provided is not exist.");
    }

    public static MnsException subscriptionExists() {
        return new MnsException(
                ErrorCode.SUBSCRIPTION_ALREADY_EXIST, "The subscription you want to create already exists.");
    }

    public static MnsException invalidEndpoint(String address) {
        return new MnsException(
                ErrorCode.ENDPOINT_INVALID,
                "An endpoint must look like http://host/path, acs:mns:region:account:queues/name, mail:directmail:address or"
                        + " sms:directsms:number, not " + address);
    }

    /** The server requires keys, and its settings do not allow pushes to the host of an endpoint. */
    public static MnsException hostNotAllowed(String explanation) {
        return new MnsException(ErrorCode.ACCESS_DENIED, explanation);
    }

    /** The only quota error that MNS is known to have, so it also stands for topics and subscriptions. */
    public static MnsException limitExceeded(String message) {
        return new MnsException(ErrorCode.QUEUE_NUM_EXCEEDED_LIMIT, message);
    }

    // Server errors

    /** The server is overloaded; a retry may succeed. */
    public static MnsException throttled() {
        return throttled("The qps limit of the queue is exceeded");
    }

    public static MnsException throttled(String message) {
        return new MnsException(ErrorCode.QPS_LIMIT_EXCEEDED, message);
    }

    /** The database is unavailable; clients that retry do so on this code. */
    public static MnsException unavailable() {
        return new MnsException(ErrorCode.INTERNAL_ERROR, "Interal error.");
    }

    /** A bug; retrying does not help. */
    public static MnsException internal() {
        return new MnsException(ErrorCode.INTERNAL_SERVER_ERROR, "Interal error.");
    }

    private static String invalidName(String kind, String start) {
        return "The " + kind + " name you provided is invalid. " + StringUtils.capitalize(kind)
                + "Name should start with " + start + " and contain only alpha, digit or -.";
    }
}
