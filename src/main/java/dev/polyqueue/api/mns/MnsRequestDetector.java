package dev.polyqueue.api.mns;

import dev.polyqueue.platform.web.ApiRequest;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Distinguishes MNS requests from those of the other dialects on the same port. Requests of SDKs have the MNS version
 * header or an MNS signature. Others are recognized by their path, with two exceptions: requests marked as SQS, since
 * an SQS queue or path prefix may have the same name, and requests from web pages, since browsers send some of them
 * without a preflight.
 */
final class MnsRequestDetector {

    static final String VERSION_HEADER = "x-mns-version";
    static final String VERSION = "2015-06-06";

    /** Complete paths, so that paths of other dialects with the same beginning do not match. */
    private static final Pattern RESOURCE = Pattern.compile("/+queues(/+[^/]+(/+messages)?)?/*"
            + "|/+topics(/+[^/]+(/+messages|/+subscriptions(/+[^/]+)?)?)?/*"
            + "|/+commonbuy/openservice");

    /** The beginning of an XML document, with or without a byte order mark. */
    private static final Pattern DOCUMENT = Pattern.compile("(\\u00EF\\u00BB\\u00BF)?\\s*<");

    private MnsRequestDetector() {}

    /** Whether a request is for MNS regardless of its body. */
    static boolean isMns(ApiRequest request) {
        String authorization = request.header("Authorization");
        if (request.header(VERSION_HEADER) != null || authorization != null && isSigned(authorization)) {
            return true;
        }
        return mayBeMns(request) && !isForm(request);
    }

    /**
     * Whether a request is for MNS unless its body is a form of the SQS query protocol. The content type is no proof,
     * since curl declares every body a form by default.
     */
    static boolean mayBeMns(ApiRequest request) {
        return isResource(request) && !isSqs(request) && !isFromWebPage(request);
    }

    /** Whether a body is a form of the SQS query protocol and not an XML document. */
    static boolean isSqsForm(byte[] body) {
        String text = new String(body, StandardCharsets.ISO_8859_1);
        return hasAction(text) && !DOCUMENT.matcher(text).lookingAt();
    }

    /** Recognizes signature V2 ({@code MNS}), V4 ({@code MNS4-}) and the private cloud's V4 ({@code APSARA-MNS4-}). */
    private static boolean isSigned(String authorization) {
        return authorization.startsWith("MNS ")
                || authorization.startsWith("MNS4-")
                || authorization.startsWith("APSARA-MNS4-");
    }

    private static boolean isResource(ApiRequest request) {
        String path = request.path();
        if (path.length() <= 1) {
            return asksForAccount(request.query());
        }
        char first = path.charAt(1);
        boolean candidate = first == 'q' || first == 't' || first == 'c' || first == '/'; // most requests are for SQS
        return candidate && RESOURCE.matcher(path).matches();
    }

    private static boolean asksForAccount(@Nullable String query) {
        if (query == null || !query.contains("account")) {
            return false;
        }
        try {
            Query parameters = Query.parse(query);
            return parameters.has("accountmeta") || parameters.has("account");
        } catch (MnsException unreadable) {
            return false;
        }
    }

    private static boolean isSqs(ApiRequest request) {
        String query = request.query();
        return request.header("X-Amz-Target") != null
                || StringUtils.startsWithIgnoreCase(request.contentType(), "application/x-amz-json")
                || isForm(request) && request.header("Content-Encoding") != null
                || query != null && hasAction(query);
    }

    private static boolean isForm(ApiRequest request) {
        return StringUtils.startsWithIgnoreCase(request.contentType(), "application/x-www-form-urlencoded");
    }

    private static boolean hasAction(String parameters) {
        return parameters.startsWith("Action=") || parameters.contains("&Action=");
    }

    private static boolean isFromWebPage(ApiRequest request) {
        return request.header("Origin") != null || "cross-site".equals(request.header("Sec-Fetch-Site"));
    }
}
