package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.JsonProtocol;
import dev.polyqueue.api.aws.protocol.QueryJsonProtocol;
import dev.polyqueue.platform.web.ApiRequest;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** What in a request shows its protocol (contract section 1). */
final class ProtocolSignals {

    static final String ACTION = "Action";
    static final String TARGET = "X-Amz-Target";
    static final String TARGET_PREFIX = "AmazonSQS.";

    private static final String FORM = "application/x-www-form-urlencoded";

    private ProtocolSignals() {}

    /**
     * Whether a request uses the JSON protocol, whatever its path. Some clients of the query protocol also send the
     * header {@code X-Amz-Target}, but they name the action in a form.
     */
    static boolean isJson(ApiRequest request) {
        return hasContentType(request, JsonProtocol.CONTENT_TYPE)
                || request.header(TARGET) != null && !namesAction(request);
    }

    /**
     * The action in the header {@code X-Amz-Target}, or a name that no action has if the header is missing or not for
     * SQS.
     */
    static String target(ApiRequest request) {
        String target = request.header(TARGET);
        if (target == null) {
            return "";
        }
        return target.startsWith(TARGET_PREFIX) ? target.substring(TARGET_PREFIX.length()) : target;
    }

    static boolean acceptsJson(ApiRequest request) {
        String accepted = request.header("Accept");
        return accepted != null && accepted.contains(QueryJsonProtocol.CONTENT_TYPE);
    }

    /** Whether a request names its action in a form or, without a body, in the URL. */
    static boolean namesAction(ApiRequest request) {
        if (!isForm(request)) {
            return !request.method().equals("POST") && hasAction(request.query());
        }
        try {
            String text = new String(RequestBodies.decoded(request), StandardCharsets.ISO_8859_1).stripLeading();
            return text.isEmpty() ? hasAction(request.query()) : !text.startsWith("{") && hasAction(text);
        } catch (AwsException unreadable) {
            return request.contentType() != null;
        }
    }

    static boolean hasAction(@Nullable String query) {
        return query != null && (query.startsWith(ACTION + "=") || query.contains("&" + ACTION + "="));
    }

    /** Whether the body is a form. A POST without a content type counts as one. */
    static boolean isForm(ApiRequest request) {
        return request.method().equals("POST") && (request.contentType() == null || hasContentType(request, FORM));
    }

    private static boolean hasContentType(ApiRequest request, String type) {
        String contentType = request.contentType();
        return contentType != null && contentType.regionMatches(true, 0, type, 0, type.length());
    }
}
