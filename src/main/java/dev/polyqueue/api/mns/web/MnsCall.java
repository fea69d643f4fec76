package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.push.SigningCertificate;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.api.mns.xml.XmlElement;
import dev.polyqueue.api.mns.xml.XmlReader;
import dev.polyqueue.api.mns.xml.XmlWriter;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.platform.web.ApiCall;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.CallerAddress;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Rights;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * An MNS request. It is checked in the order of contract section 1.12: route and version here, then the credentials by
 * {@link MnsAuthenticator}, then the arguments of the controller method from left to right.
 */
final class MnsCall extends ApiCall {

    static final String VERSION_HEADER = "x-mns-version";
    private static final String VERSION = "2015-06-06";

    /** Enough for a batch of 64 KB with every character written as a character reference, plus its markup. */
    private static final int MAX_BODY_BYTES = 1 << 20;

    private static final Pattern CLOUD_HOST =
            Pattern.compile("[^:]*://([0-9]{1,20})\\.mns\\.([a-z0-9-]{1,60}?)(-internal(-vpc)?)?([.:/].*)?");

    /** The start of an {@code Authorization} header of either version. */
    private static final Pattern ACCOUNT_KEY = Pattern.compile("\\S+\\s+(?:Credential=)?([0-9]{12})[:/]");

    private final MnsSettings settings;
    private final String requestId = Ids.newRequestId();
    private MnsPath path = new MnsPath("", "/");
    private Query query = new Query(Map.of());
    private @Nullable XmlElement document;
    private @Nullable MnsCaller caller;

    MnsCall(ApiRequest request, MnsSettings settings) {
        super(Dialect.MNS, request);
        this.settings = settings;
    }

    @Override
    protected String route() {
        ApiRequest request = request();
        if (request.isFromOtherSite()) {
            throw MnsErrors.pageNotAllowed();
        }
        path = MnsPath.parse(request.path(), request.query());
        if (request.isLongerThan(MAX_BODY_BYTES)) {
            throw MnsErrors.requestTooLarge(MAX_BODY_BYTES);
        }
        if (request.isThrottled()) {
            throw MnsErrors.throttled();
        }
        query = Query.parse(request.query());
        return path.resource();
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
            recordDestination(destination);
        }
        String version = request().header(VERSION_HEADER);
        if (version != null && !version.equals(VERSION)) {
            throw MnsErrors.invalidVersion(version);
        }
    }

    @Override
    protected MnsException noSuchOperation() {
        return MnsErrors.invalidRequestUrl(request().method(), request().path());
    }

    SignedRequest signedRequest() {
        ApiRequest request = request();
        return new SignedRequest(
                request.method(),
                CallerAddress.target(request, settings.forwardedHeaders()),
                path.resource(),
                query,
                request.headerNames(),
                request::header,
                request.body());
    }

    /**
     * The body. It is parsed once, so the document that has selected the operation is the one that it gets.
     *
     * @throws MnsException if the body is not XML
     */
    XmlElement document() {
        if (document == null) {
            document = XmlReader.read(request().body());
        }
        return document;
    }

    /**
     * The caller, once Spring Security has accepted the request.
     *
     * @throws MnsException if the host names another account than that of the key
     */
    MnsCaller caller() {
        if (caller == null) {
            Key<?> key = (Key<?>) principal();
            String address = CallerAddress.of(request(), settings.forwardedHeaders());
            caller = new MnsCaller(
                    addressedAccount(address, key),
                    key == null ? Rights.ALL : key.rights(),
                    Objects.requireNonNullElse(settings.publicBaseUrl(), address + path.prefix()),
                    this);
        }
        return caller;
    }

    /**
     * Takes account and region from a host name like those of Alibaba Cloud, and otherwise from the key and the settings
     * (contract section 1.2).
     *
     * @param key null if the API is open
     */
    private Account addressedAccount(String address, @Nullable Key<?> key) {
        String own = key == null ? null : key.account();
        Matcher host = CLOUD_HOST.matcher(address);
        if (!host.matches()) {
            String named = key == null ? accountInAccessKey() : own;
            return new Account(Dialect.MNS, named == null ? settings.account() : named, settings.region());
        }
        if (own != null && !own.equals(host.group(1))) {
            throw MnsErrors.accessDenied("use the account " + host.group(1));
        }
        return new Account(Dialect.MNS, host.group(1), host.group(2));
    }

    /** An access key of 12 digits selects an account, as in SQS. Only an open API may believe it. */
    private @Nullable String accountInAccessKey() {
        String header = request().header(HttpHeaders.AUTHORIZATION);
        Matcher accessKey = ACCOUNT_KEY.matcher(header == null ? "" : header.strip());
        return accessKey.lookingAt() ? accessKey.group(1) : null;
    }

    /** Does not create the caller, which would keep all rights if this was asked before the request is authenticated. */
    @Override
    public String account() {
        if (caller != null) {
            return caller.account().id();
        }
        String address = CallerAddress.of(request(), settings.forwardedHeaders());
        return addressedAccount(address, (Key<?>) principal()).id();
    }

    @Override
    protected @Nullable String findQueueName() {
        return pathVariables().get("queueName");
    }

    @Override
    public @Nullable String topicName() {
        return pathVariables().get("topicName");
    }

    String requestId() {
        return requestId;
    }

    /** Scheme, host and port of this server as the client sees them. */
    String hostId() {
        String url = Objects.requireNonNullElseGet(
                settings.publicBaseUrl(), () -> CallerAddress.of(request(), settings.forwardedHeaders()));
        int end = url.indexOf('/', url.indexOf("://") + "://".length());
        return end < 0 ? url : url.substring(0, end);
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        response.header("x-mns-request-id", requestId)
                .header(VERSION_HEADER, VERSION)
                .header("Server", "AliyunMNS");
        if (body instanceof SigningCertificate certificate) {
            response.contentType(SigningCertificate.CONTENT_TYPE)
                    .body(certificate.pem().getBytes(StandardCharsets.US_ASCII));
        } else if (body != null) {
            response.contentType(XmlWriter.CONTENT_TYPE).body(XmlBinder.write(body));
        }
    }
}
