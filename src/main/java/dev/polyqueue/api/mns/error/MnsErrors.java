package dev.polyqueue.api.mns.error;

/**
 * Creates every MNS error (contract section 1.11). The texts are the service's own, because some clients compare them,
 * except where ours can name the invalid value.
 */
public final class MnsErrors {

    private static final String NAME_RULE =
            " name must consist of letters, digits and hyphens and start with a letter or a digit: ";

    private MnsErrors() {}

    // Requests

    public static MnsException invalidRequestUrl(String method, String target) {
        return new MnsException(ErrorCode.INVALID_REQUEST_URL, "Unknown operation: " + method + " " + target);
    }

    /** The JSON API has no such operation. */
    public static MnsException notInJson(String method, String target) {
        return new MnsException(
                ErrorCode.INVALID_REQUEST_URL,
                "Version 2026-04-09 has only operations on messages. Unknown operation: " + method + " " + target);
    }

    /**
     * The URL cannot be read.
     *
     * @param why end of the message, such as "is too long"
     */
    public static MnsException unreadableUrl(String why) {
        return new MnsException(ErrorCode.INVALID_REQUEST_URL, "The URL of the request " + why);
    }

    public static MnsException invalidQueryString() {
        return new MnsException(ErrorCode.INVALID_QUERY_STRING, "The query string is not properly encoded");
    }

    public static MnsException invalidVersion(String version) {
        return new MnsException(
                ErrorCode.INVALID_VERSION_HEADER,
                "x-mns-version must be 2015-06-06 (XML) or 2026-04-09 (JSON), not " + version);
    }

    /** The body is not XML, or not the document that the operation expects. */
    public static MnsException malformedXml(String message) {
        return new MnsException(ErrorCode.MALFORMED_XML, message);
    }

    /** A value is out of range or of the wrong kind. */
    public static MnsException invalidArgument(String message) {
        return new MnsException(ErrorCode.INVALID_ARGUMENT, message);
    }

    public static MnsException outOfRange(String name, long low, long high) {
        return invalidArgument(name + " must be a number from " + low + " to " + high);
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
        return new MnsException(ErrorCode.INVALID_ACCESS_KEY_ID, "The access Id you provided does not exist.");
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
                "The OwnerId that your Access Key Id associated to is forbidden for this operation: this key may not "
                        + what);
    }

    public static MnsException pageNotAllowed(String reason) {
        return new MnsException(ErrorCode.ACCESS_DENIED, reason);
    }

    public static MnsException invalidDigest() {
        return new MnsException(ErrorCode.INVALID_DIGEST, "The Content-MD5 you specified is invalid.");
    }

    // Queues

    public static MnsException invalidQueueName(String name) {
        return new MnsException(ErrorCode.INVALID_QUEUE_NAME, "A queue" + NAME_RULE + name);
    }

    public static MnsException queueNameLength() {
        return new MnsException(ErrorCode.QUEUE_NAME_LENGTH_ERROR, "A queue name must have 1 to 256 characters");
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

    public static MnsException invalidTopicName(String name) {
        return new MnsException(ErrorCode.TOPIC_NAME_INVALID, "A topic" + NAME_RULE + name);
    }

    public static MnsException topicNameLength() {
        return new MnsException(ErrorCode.TOPIC_NAME_LENGTH_ERROR, "A topic name must have 1 to 256 characters");
    }

    public static MnsException noTopic() {
        return new MnsException(ErrorCode.TOPIC_NOT_EXIST, "The topic name you provided is not exist.");
    }

    public static MnsException topicExists() {
        return new MnsException(ErrorCode.TOPIC_ALREADY_EXIST, "The topic already exists with different attributes");
    }

    public static MnsException invalidSubscriptionName(String name) {
        return new MnsException(ErrorCode.SUBSCRIPTION_NAME_INVALID, "A subscription" + NAME_RULE + name);
    }

    public static MnsException subscriptionNameLength() {
        return new MnsException(
                ErrorCode.SUBSCRIPTION_NAME_LENGTH_ERROR, "A subscription name must have 1 to 255 characters");
    }

    public static MnsException noSubscription() {
        return new MnsException(ErrorCode.SUBSCRIPTION_NOT_EXIST, "The subscription name you provided is not exist.");
    }

    public static MnsException subscriptionExists() {
        return new MnsException(
                ErrorCode.SUBSCRIPTION_ALREADY_EXIST, "The subscription already exists with different attributes");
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

    // Server errors

    /** The server is overloaded; a retry may succeed. */
    public static MnsException throttled() {
        return throttled("Too many requests; try again later");
    }

    public static MnsException throttled(String message) {
        return new MnsException(ErrorCode.QPS_LIMIT_EXCEEDED, message);
    }

    /** The database is unavailable; clients that retry do so on this code. */
    public static MnsException unavailable() {
        return new MnsException(ErrorCode.INTERNAL_ERROR, "The service is temporarily unavailable; try again");
    }

    /** A bug; retrying does not help. */
    public static MnsException internal() {
        return new MnsException(ErrorCode.INTERNAL_SERVER_ERROR, "Internal error");
    }
}
