package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.platform.settings.BadSetting;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Decides which web pages may call the service: those at the server's own address and those in the setting
 * {@code polyqueue.sqs.cors-origins}, by default pages on the browser's own machine. Requests from other pages are refused,
 * because browsers send some requests without a preflight.
 */
final class Cors {

    private static final String ANY = "*";

    /** Stands for pages on the browser's own machine, on any port. */
    private static final String LOCAL = "localhost";

    /** Browsers resolve {@code localhost} names to their own machine, whatever DNS says. */
    private static final Pattern LOCAL_ORIGIN = Pattern.compile(
            "https?://(([\\w.-]+\\.)?localhost|127\\.0\\.0\\.1|\\[::1])(:\\d*)?", Pattern.CASE_INSENSITIVE);

    /** Scheme, host and port, without a trailing slash. Browsers send {@code null} for a page in a local file. */
    private static final Pattern ORIGIN = Pattern.compile("null|[a-z][a-z0-9+.-]*://[^\\s/?#@,]+");

    private static final String METHODS = "GET, HEAD, OPTIONS, POST";
    private static final String HEADERS = "authorization, content-type, x-amz-content-sha256, x-amz-date, "
            + "x-amz-security-token, x-amz-target, x-amz-user-agent, x-amzn-query-mode, x-amzn-trace-id, "
            + "amz-sdk-invocation-id, amz-sdk-request";
    private static final String EXPOSED_HEADERS = "x-amzn-RequestId, x-amzn-query-error, Date";
    private static final String ONE_DAY_SECONDS = "86400";

    private final List<String> origins;
    private final boolean any;

    /**
     * @param origins origins such as {@code https://app.example}, {@code localhost} for pages on the browser's own machine,
     *     or {@code *} for all
     */
    Cors(List<String> origins) {
        this.origins = origins;
        this.any = origins.contains(ANY);
    }

    /**
     * Whether a request comes from an allowed web page or from none. Sets the headers that let the page read the
     * answer.
     */
    boolean admits(ApiRequest request, ApiResponse response) {
        String origin = request.header("Origin");
        boolean allowed = origin == null ? any : allow(origin, response);
        return allowed || !request.isFromOtherSite();
    }

    /** The error for a page that is not allowed. */
    static SqsException refusal(ApiRequest request) {
        return SqsError.PAGE_NOT_ALLOWED.exception(
                request.path(), Objects.requireNonNullElse(request.header("Origin"), "another site"));
    }

    /** Sets the headers that let a page read the answer, if its origin is allowed. */
    private boolean allow(String origin, ApiResponse response) {
        boolean allowed = any
                || origins.contains(LOCAL) && LOCAL_ORIGIN.matcher(origin).matches()
                || origins.contains(origin) && !origin.equals(LOCAL);
        if (!allowed) {
            return false;
        }
        response.header("Access-Control-Allow-Origin", any ? ANY : origin);
        response.header("Access-Control-Expose-Headers", EXPOSED_HEADERS);
        if (!any) {
            response.header("Vary", "Origin");
        }
        return true;
    }

    /** Answers an OPTIONS request, such as a browser's CORS preflight. */
    void answerOptions(ApiRequest request, ApiResponse response) {
        String origin = request.header("Origin");
        response.header("Allow", METHODS);
        if (origin != null && allow(origin, response)) {
            String wanted = request.header("Access-Control-Request-Headers");
            response.header("Access-Control-Allow-Methods", METHODS);
            response.header("Access-Control-Allow-Headers", wanted == null ? HEADERS : wanted);
            response.header("Access-Control-Max-Age", ONE_DAY_SECONDS);
        }
        response.send();
    }

    /** @throws BadSetting if the text is neither an origin nor {@code localhost}, {@code *} or empty */
    static void checkOrigin(String origin) {
        boolean isKeyword = origin.isEmpty() || origin.equals(ANY) || origin.equals(LOCAL);
        if (!isKeyword && !ORIGIN.matcher(origin).matches()) {
            throw new BadSetting("polyqueue.sqs.cors-origins must each be like https://app.example, or localhost, or *,"
                    + " but one is \"" + origin + "\"");
        }
    }
}
