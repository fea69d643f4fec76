package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.api.mns.xml.XmlWriter;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.platform.push.SigningCertificate;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;

/**
 * A request to the XML API of 2015 or, by its version header, to the JSON API of 2026. It is checked in the order of
 * contract section 1.12: route and version here, then the credentials by {@link MnsAuthenticator}, then the arguments
 * of the controller method from left to right.
 */
final class MnsCall extends AlibabaCall {

    static final String VERSION_HEADER = "x-mns-version";
    private static final String XML_VERSION = "2015-06-06";

    /** Enough for a batch of 64 KB with every character written as a character reference, plus its markup. */
    private static final int MAX_BODY_BYTES = 1 << 20;

    /** The start of an {@code Authorization} header of either version. */
    private static final Pattern KEY_ID = Pattern.compile("\\S+\\s+(?:Credential=)?([^:/]+)[:/]");

    private final String requestId = Ids.newRequestId();
    private final long startNanos = System.nanoTime();
    private final boolean isJson;
    private MnsPath path = new MnsPath("", "/");
    private Query query = new Query(Map.of());

    MnsCall(ApiRequest request, MnsSettings settings) {
        super(request, settings);
        this.isJson = JsonApi.VERSION.equals(request.header(VERSION_HEADER));
    }

    boolean isJson() {
        return isJson;
    }

    @Override
    protected String route() {
        ApiRequest request = request();
        request.webPageRefusal().ifPresent(reason -> {
            throw MnsErrors.pageNotAllowed(reason);
        });
        path = MnsPath.parse(request.path(), request.query());
        checkBaseUrl();
        if (request.isLongerThan(MAX_BODY_BYTES)) {
            throw MnsErrors.requestTooLarge(MAX_BODY_BYTES);
        }
        if (request.isThrottled()) {
            throw MnsErrors.throttled();
        }
        query = Query.parse(request.query());
        return isJson ? JsonApi.PATH + path.resource() : path.resource();
    }

    @Override
    protected Map<String, String> parameters() {
        return query.normalized();
    }

    @Override
    protected void routed() {
        if (action() == null) {
            throw noSuchOperation();
        }
        String destination = topicName() != null ? topicName() : queueName();
        if (destination != null) {
            notes().recordDestination(destination);
        }
        String version = request().header(VERSION_HEADER);
        if (version != null && !isJson && !version.equals(XML_VERSION)) {
            throw MnsErrors.invalidVersion(version);
        }
    }

    @Override
    protected MnsException noSuchOperation() {
        return MnsErrors.invalidRequestUrl();
    }

    SignedRequest signedRequest() {
        ApiRequest request = request();
        return new SignedRequest(
                request.method(),
                CallerAddress.target(request),
                path.resource(),
                query,
                request.headerNames(),
                request::header,
                request.body());
    }

    @Override
    protected @Nullable String claimedKeyId() {
        String header = request().header(HttpHeaders.AUTHORIZATION);
        Matcher keyId = KEY_ID.matcher(header == null ? "" : header.strip());
        return keyId.lookingAt() ? keyId.group(1) : null;
    }

    @Override
    protected String pathPrefix() {
        return path.prefix();
    }

    @Override
    protected @Nullable String findQueueName() {
        return pathVariables().get("queueName");
    }

    @Override
    public @Nullable String topicName() {
        return pathVariables().get("topicName");
    }

    @Override
    protected String requestId() {
        return requestId;
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        response.header("x-mns-request-id", requestId)
                .header(VERSION_HEADER, isJson ? JsonApi.VERSION : XML_VERSION)
                .header("Server", "AliyunMQS")
                .header("x-mns-response-format", isJson ? "json" : "xml")
                .header("x-mns-account-type", "")
                .header(
                        "x-mns-netty-total-time",
                        Long.toString(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)))
                .header("x-mns-threadpool-wait-time", "0");
        if (isJson) {
            renderJson(body, response);
        } else if (body instanceof SigningCertificate certificate) {
            response.contentType(SigningCertificate.CONTENT_TYPE)
                    .body(certificate.pem().getBytes(StandardCharsets.US_ASCII));
        } else if (body != null) {
            response.contentType(XmlWriter.CONTENT_TYPE).body(XmlBinder.write(body));
        } else {
            response.contentType(XmlWriter.CONTENT_TYPE);
        }
    }

    private void renderJson(@Nullable Object body, ApiResponse response) {
        response.contentType(JsonBinder.CONTENT_TYPE);
        if (body != null) {
            // the result of a batch that failed in part is an error object too (JSON contract section 4)
            response.body(JsonBinder.write(
                    HttpStatusCode.valueOf(response.status()).isError()
                            ? JsonBinder.toTree(body)
                                    .put("RequestId", requestId)
                                    .put("HostId", hostId())
                            : body));
        }
    }
}
