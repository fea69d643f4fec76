package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.push.MnsPushRequests;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiDetector;
import dev.polyqueue.platform.http.ApiRequest;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Distinguishes MNS requests from those of the other APIs on the same port. SDK requests have the MNS version header or
 * an MNS signature. Others are recognized by their path, with two exceptions: requests marked as SQS, since an SQS
 * queue or path prefix may have the same name, and requests from web pages, since browsers send some of them without a
 * preflight.
 */
@Component
@Order(ApiDetector.MNS)
class MnsDetector implements ApiDetector {

    /** Matches complete paths only, so that other APIs' paths with the same beginning do not match. */
    private static final Pattern RESOURCE = Pattern.compile("(" + MnsPath.RESOURCES + ")/*");

    /** The beginning of an XML document, with or without a byte order mark. */
    private static final Pattern DOCUMENT = Pattern.compile("(\\u00EF\\u00BB\\u00BF)?\\s*<");

    private final MnsSettings settings;

    MnsDetector(MnsSettings settings) {
        this.settings = settings;
    }

    @Override
    public @Nullable ApiCall detect(ApiRequest request) {
        return isMarked(request) || asksForCertificate(request) || isUnmarked(request)
                ? new MnsCall(request, settings)
                : null;
    }

    private static boolean isMarked(ApiRequest request) {
        String authorization = request.header("Authorization");
        return request.header(MnsCall.VERSION_HEADER) != null || authorization != null && isSigned(authorization);
    }

    /**
     * Recognizes the certificate's path under any prefix. Push receivers send no MNS headers, and use the publisher's
     * prefix.
     */
    private static boolean asksForCertificate(ApiRequest request) {
        return request.method().equals("GET") && request.path().endsWith(MnsPushRequests.CERTIFICATE_PATH);
    }

    /**
     * Whether a request without MNS headers is for MNS. A form content type alone does not mean SQS, since curl sends
     * it by default.
     */
    private static boolean isUnmarked(ApiRequest request) {
        return isResource(request)
                && !isSqs(request)
                && !isFromWebPage(request)
                && !(isForm(request) && isSqsForm(request.body()));
    }

    /** Whether a body is a form of the SQS query protocol and not an XML document. */
    private static boolean isSqsForm(byte[] body) {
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
        } catch (MnsException _) {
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
