package dev.polyqueue.api.aws.web;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.platform.http.ApiRequest;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/** Detects the protocol of a request (SQS contract section 1). */
public final class ProtocolSignals {

    public static final String ACTION = "Action";
    static final String TARGET = "X-Amz-Target";
    static final String TARGET_PREFIX = "AmazonSQS.";

    private static final String FORM = "application/x-www-form-urlencoded";

    private ProtocolSignals() {}

    /**
     * Whether a request uses the JSON protocol, whatever its path. Some clients of the query protocol also send the
     * header {@code X-Amz-Target}, but they name the action in a form.
     */
    public static boolean isJson(ApiRequest request) {
        return hasContentType(request, JsonProtocol.CONTENT_TYPE)
                || request.header(TARGET) != null && !namesAction(request);
    }

    /**
     * The action in the {@code X-Amz-Target} header. If the header is missing or not for SQS, the result matches no
     * action.
     */
    public static String target(ApiRequest request) {
        String target = request.header(TARGET);
        if (target == null) {
            return "";
        }
        return target.startsWith(TARGET_PREFIX) ? target.substring(TARGET_PREFIX.length()) : target;
    }

    public static boolean acceptsJson(ApiRequest request) {
        String accepted = request.header("Accept");
        try {
            return accepted != null
                    && MediaType.parseMediaTypes(accepted).stream()
                            .anyMatch(type -> type.equalsTypeAndSubtype(MediaType.APPLICATION_JSON)
                                    && type.getQualityValue() > 0);
        } catch (InvalidMediaTypeException _) {
            return false;
        }
    }

    /** Whether a request names its action in a form or, without a body, in the URL. */
    public static boolean namesAction(ApiRequest request) {
        if (!isForm(request)) {
            return !request.method().equals("POST") && hasAction(request.query());
        }
        try {
            String text = new String(RequestBodies.decoded(request), StandardCharsets.ISO_8859_1).stripLeading();
            return text.isEmpty() ? hasAction(request.query()) : !text.startsWith("{") && hasAction(text);
        } catch (AwsException | BodyTooLongException | OverloadedException _) {
            return request.contentType() != null;
        }
    }

    /**
     * The value of a parameter in the form or the query string, still encoded; null if it is absent or the form is
     * unreadable. Much cheaper than parsing the request.
     */
    public static @Nullable String rawParameter(ApiRequest request, String name) {
        try {
            String inForm = isForm(request)
                    ? valueIn(new String(RequestBodies.decoded(request), StandardCharsets.ISO_8859_1), name)
                    : null;
            return inForm != null ? inForm : valueIn(request.query(), name);
        } catch (AwsException | BodyTooLongException | OverloadedException _) {
            return valueIn(request.query(), name);
        }
    }

    private static @Nullable String valueIn(@Nullable String pairs, String name) {
        if (pairs == null) {
            return null;
        }
        int separator = pairs.startsWith(name + "=") ? -1 : pairs.indexOf("&" + name + "=");
        if (separator < 0 && !pairs.startsWith(name + "=")) {
            return null;
        }
        int start = separator + name.length() + 2;
        int end = pairs.indexOf('&', start);
        return pairs.substring(start, end < 0 ? pairs.length() : end);
    }

    public static boolean hasAction(@Nullable String query) {
        return query != null && (query.startsWith(ACTION + "=") || query.contains("&" + ACTION + "="));
    }

    /** Whether the body is a form. A POST without a content type counts as one. */
    public static boolean isForm(ApiRequest request) {
        return request.method().equals("POST") && (request.contentType() == null || hasContentType(request, FORM));
    }

    private static boolean hasContentType(ApiRequest request, String type) {
        String contentType = request.contentType();
        return contentType != null && contentType.regionMatches(true, 0, type, 0, type.length());
    }
}
