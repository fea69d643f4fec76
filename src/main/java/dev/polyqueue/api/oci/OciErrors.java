package dev.polyqueue.api.oci;

import dev.polyqueue.engine.EngineException;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Every error that the dialect answers with (contract section 5.2). */
public final class OciErrors {

    private static final Logger log = LoggerFactory.getLogger(OciErrors.class);

    private OciErrors() {}

    /** The body is not JSON, or a field has the wrong JSON type. */
    static OciException cannotParse(String message) {
        return new OciException(400, "CannotParseRequest", message);
    }

    /** A value is out of range, unknown, or does not fit the resource. */
    static OciException invalid(String message) {
        return new OciException(400, "InvalidParameter", message);
    }

    static OciException missing(String name) {
        return new OciException(400, "MissingParameter", "Missing required parameter: " + name);
    }

    /** A resource that the body names does not exist. */
    static OciException relatedNotFound(String what) {
        return new OciException(400, "RelatedResourceNotAuthorizedOrNotFound", notFoundText(what));
    }

    static OciException notAuthenticated(String message) {
        return new OciException(401, "NotAuthenticated", message);
    }

    /** A browser sent the request for a page of another site. */
    static OciException pageNotAllowed() {
        return new OciException(403, "NotAuthorized", "Requests from web pages of other sites are not allowed");
    }

    /** A queue, consumer group, work request or receipt named in the path or query does not exist. */
    static OciException notFound(String what) {
        return new OciException(404, "NotAuthorizedOrNotFound", notFoundText(what));
    }

    /** The caller may not do this. The service does not tell it apart from a missing resource either. */
    static OciException notAllowed(String what) {
        return notFound("this key may not " + what);
    }

    static OciException noSuchPath() {
        return new OciException(404, "NotFound", "Unknown operation");
    }

    static OciException malformedPath() {
        return new OciException(404, "InvalidParameter", "The URL of the request is not properly encoded");
    }

    static OciException methodNotAllowed(String method) {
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

    static OciException invalidatedRetryToken() {
        return new OciException(
                409,
                "InvalidatedRetryToken",
                "The retry token was used for a different request, or the resource it created has been deleted");
    }

    static OciException noEtagMatch() {
        return new OciException(412, "NoEtagMatch", "The etag of the resource does not match if-match");
    }

    static OciException payloadTooLarge(int maxBytes) {
        return new OciException(413, "PayloadTooLarge", "The request must not be larger than " + maxBytes + " bytes");
    }

    static OciException tooManyRequests(String message) {
        return new OciException(429, "TooManyRequests", message);
    }

    public static OciException unavailable() {
        return new OciException(503, "ServiceUnavailable", "The service is temporarily unavailable; try again");
    }

    private static String notFoundText(String what) {
        return "Authorization failed or requested resource not found: " + what;
    }

    /** The answer to a failed operation. Logs unexpected failures. */
    static OciException of(Throwable failure) {
        Throwable cause = EngineException.causeOf(failure);
        if (cause instanceof OciException error) {
            return error;
        }
        if (cause instanceof EngineException.QueueMissing) {
            return notFound("the queue");
        }
        if (cause instanceof EngineException.Overloaded) {
            return tooManyRequests("Too many requests; try again later");
        }
        if (cause instanceof EngineException.StoreUnavailable
                || cause instanceof EngineException.QueueChanged
                || cause instanceof CancellationException) {
            return unavailable();
        }
        log.error("Unexpected error while handling an OCI Queue request", cause);
        return new OciException(500, "InternalServerError", "Internal error");
    }
}
