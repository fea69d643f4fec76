package dev.polyqueue.api.oci;

/** Creates every OCI Queue error (contract section 5.2). */
public final class OciErrors {

    private OciErrors() {}

    /** The body is not JSON, or a field has the wrong JSON type. */
    public static OciException cannotParse(String message) {
        return new OciException(400, "CannotParseRequest", message);
    }

    /** A value is out of range, unknown, or does not fit the resource. */
    public static OciException invalid(String message) {
        return new OciException(400, "InvalidParameter", message);
    }

    public static OciException outOfRange(String name, long min, long max, long value) {
        return invalid(name + " must be from " + min + " to " + max + ", not " + value);
    }

    /** @param remedy what the caller must change */
    public static OciException noConsumerGroups(String remedy) {
        return invalid("A FIFO queue has no consumer groups; " + remedy);
    }

    public static OciException missing(String name) {
        return new OciException(400, "MissingParameter", "Missing required parameter: " + name);
    }

    /** A resource that the body names does not exist. */
    public static OciException relatedNotFound(String what) {
        return new OciException(400, "RelatedResourceNotAuthorizedOrNotFound", notFoundText(what));
    }

    public static OciException notAuthenticated(String message) {
        return new OciException(401, "NotAuthenticated", message);
    }

    /** A browser sent the request for a page of another site. */
    public static OciException pageNotAllowed(String reason) {
        return new OciException(403, "NotAuthorized", reason);
    }

    /** A queue, consumer group, work request or receipt named in the path or query does not exist. */
    public static OciException notFound(String what) {
        return new OciException(404, "NotAuthorizedOrNotFound", notFoundText(what));
    }

    /** The caller is not authorized. Like the real service, this gives the same error as for a missing resource. */
    public static OciException notAllowed(String what) {
        return notFound("this key may not " + what);
    }

    public static OciException noSuchPath() {
        return new OciException(404, "NotFound", "Unknown operation");
    }

    public static OciException malformedPath() {
        return new OciException(404, "InvalidParameter", "The URL of the request is not properly encoded");
    }

    public static OciException methodNotAllowed(String method) {
        return new OciException(405, "MethodNotAllowed", "Method " + method + " is not allowed for this URL");
    }

    /** The resource is busy for the moment; SDKs retry the call. */
    public static OciException incorrectState(String message) {
        return new OciException(409, "IncorrectState", message);
    }

    /** The state of the resource forbids the operation; retrying does not help. */
    public static OciException conflict(String message) {
        return new OciException(409, "Conflict", message);
    }

    /** SDKs do not retry this. */
    public static OciException channelBusy() {
        return new OciException(
                409,
                "ChannelBusy",
                "The channel has messages in flight; try again when all of them are deleted or visible again");
    }

    public static OciException invalidatedRetryToken() {
        return new OciException(
                409,
                "InvalidatedRetryToken",
                "The retry token was used for a different request, or the resource it created has been deleted");
    }

    public static OciException noEtagMatch() {
        return new OciException(412, "NoEtagMatch", "The etag of the resource does not match if-match");
    }

    public static OciException payloadTooLarge(int maxBytes) {
        return new OciException(413, "PayloadTooLarge", "The request must not be larger than " + maxBytes + " bytes");
    }

    public static OciException limitExceeded(String message) {
        return new OciException(400, "LimitExceeded", message);
    }

    public static OciException tooManyRequests(String message) {
        return new OciException(429, "TooManyRequests", message);
    }

    public static OciException unavailable() {
        return new OciException(503, "ServiceUnavailable", "The service is temporarily unavailable; try again");
    }

    public static OciException internal() {
        return new OciException(500, "InternalServerError", "Internal error");
    }

    private static String notFoundText(String what) {
        return "Authorization failed or requested resource not found: " + what;
    }
}
