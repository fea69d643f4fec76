package dev.polyqueue.api.mns;

/**
 * Every error that the dialect answers with (contract section 1.11). Texts are those of the service, which some clients
 * compare, except where ours can name the value at fault.
 */
public final class MnsErrors {

    private static final String NAME_RULE =
            " name must consist of letters, digits and hyphens and start with a letter or a digit: ";

    private MnsErrors() {}

    // Requests

    static MnsException invalidRequestUrl(String method, String target) {
        return bad("InvalidRequestURL", "Unknown operation: " + method + " " + target);
    }

    /**
     * The web server could not read the URL.
     *
     * @param why end of the message, such as "is too long"
     */
    static MnsException unreadableUrl(String why) {
        return bad("InvalidRequestURL", "The URL of the request " + why);
    }

    static MnsException invalidQueryString() {
        return bad("InvalidQueryString", "The query string is not properly encoded");
    }

    static MnsException invalidVersion(String version) {
        return bad("InvalidVersionHeader", "x-mns-version must be 2015-06-06, not " + version);
    }

    /** The body is not XML, or not the document that the operation expects. */
    static MnsException malformedXml(String message) {
        return bad("MalformedXML", message);
    }

    /** A value is out of range or of the wrong kind. */
    static MnsException invalidArgument(String message) {
        return bad("InvalidArgument", message);
    }

    static MnsException outOfRange(String name, long low, long high) {
        return invalidArgument(name + " must be a number from " + low + " to " + high);
    }

    static MnsException requestTooLarge(int maxBytes) {
        return invalidArgument("The request must not be larger than " + maxBytes + " bytes");
    }

    // Credentials

    static MnsException missingAuthorization() {
        return bad("MissingAuthorizationHeader", "Authorization header is required.");
    }

    static MnsException invalidAuthorization() {
        return bad("InvalidAuthorizationHeader", "The Authorization header format is invalid.");
    }

    static MnsException missingDate() {
        return bad("MissingDateHeader", "Date header is required.");
    }

    static MnsException invalidDate() {
        return bad("InvalidDateHeader", "The Date header format is invalid.");
    }

    static MnsException timeExpired() {
        return new MnsException(408, "TimeExpired", "The http request you sent is expired.");
    }

    static MnsException unknownAccessKey() {
        return new MnsException(403, "InvalidAccessKeyId", "The access Id you provided does not exist.");
    }

    /** @param stringToSign the text that the signature should cover */
    static MnsException wrongSignature(String stringToSign) {
        return new MnsException(
                403,
                "SignatureDoesNotMatch",
                "The request signature we calculated does not match the signature you provided. Check your key and signing"
                        + " method.",
                stringToSign);
    }

    /** @param what completes "This key may not" */
    static MnsException accessDenied(String what) {
        return new MnsException(
                403,
                "AccessDenied",
                "The OwnerId that your Access Key Id associated to is forbidden for this operation: this key may not "
                        + what);
    }

    static MnsException pageNotAllowed() {
        return new MnsException(403, "AccessDenied", "Requests from web pages of other sites are not allowed");
    }

    static MnsException invalidDigest() {
        return bad("InvalidDigest", "The Content-MD5 you specified is invalid.");
    }

    // Queues

    static MnsException invalidQueueName(String name) {
        return bad("InvalidQueueName", "A queue" + NAME_RULE + name);
    }

    static MnsException queueNameLength() {
        return bad("QueueNameLengthError", "A queue name must have 1 to 256 characters");
    }

    static MnsException noQueue() {
        return new MnsException(404, "QueueNotExist", "The queue name you provided is not exist.");
    }

    static MnsException queueExists() {
        return new MnsException(409, "QueueAlreadyExist", "The queue you want to create is already exist.");
    }

    // Messages

    /** There is no message to receive, or the receipt handle has expired. */
    static MnsException noMessage() {
        return new MnsException(404, "MessageNotExist", "Message not exist.");
    }

    static MnsException missingReceiptHandle() {
        return bad("MissingReceiptHandle", "ReceiptHandle is required.");
    }

    static MnsException missingVisibilityTimeout() {
        return bad("MissingVisibilityTimeout", "VisibilityTimeout is required.");
    }

    static MnsException receiptHandle() {
        return bad("ReceiptHandleError", "The receipt handle you provide is not valid.");
    }

    // Topics and subscriptions

    static MnsException invalidTopicName(String name) {
        return bad("TopicNameInvalid", "A topic" + NAME_RULE + name);
    }

    static MnsException topicNameLength() {
        return bad("TopicNameLengthError", "A topic name must have 1 to 256 characters");
    }

    public static MnsException noTopic() {
        return new MnsException(404, "TopicNotExist", "The topic name you provided is not exist.");
    }

    static MnsException topicExists() {
        return new MnsException(409, "TopicAlreadyExist", "The topic already exists with different attributes");
    }

    static MnsException invalidSubscriptionName(String name) {
        return bad("SubscriptionNameInvalid", "A subscription" + NAME_RULE + name);
    }

    static MnsException subscriptionNameLength() {
        return bad("SubscriptionNameLengthError", "A subscription name must have 1 to 255 characters");
    }

    public static MnsException noSubscription() {
        return new MnsException(404, "SubscriptionNotExist", "The subscription name you provided is not exist.");
    }

    static MnsException subscriptionExists() {
        return new MnsException(
                409, "SubscriptionAlreadyExist", "The subscription already exists with different attributes");
    }

    static MnsException invalidEndpoint(String address) {
        return bad(
                "EndpointInvalid",
                "An endpoint must look like http://host/path, acs:mns:region:account:queues/name, mail:directmail:address or"
                        + " sms:directsms:number, not " + address);
    }

    // Server errors

    /** The server is overloaded; a retry may succeed. */
    static MnsException throttled() {
        return throttled("Too many requests; try again later");
    }

    static MnsException throttled(String message) {
        return bad("QpsLimitExceeded", message);
    }

    /** The database is unavailable; clients that retry do so on this code. */
    public static MnsException unavailable() {
        return new MnsException(500, "InternalError", "The service is temporarily unavailable; try again");
    }

    /** A bug; retrying does not help. */
    static MnsException internal() {
        return new MnsException(500, "InternalServerError", "Internal error");
    }

    private static MnsException bad(String code, String message) {
        return new MnsException(400, code, message);
    }
}
