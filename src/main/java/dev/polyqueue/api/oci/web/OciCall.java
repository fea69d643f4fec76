package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.OciJson;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.platform.web.ApiCall;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.CallerAddress;
import dev.polyqueue.platform.web.JsonBody;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Rights;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/**
 * A request to OCI Queue. Its checks follow the order of contract section 5.2, after that of its size: authentication, route, body, and then the
 * rest. Controllers see only its {@link OciCaller} side.
 */
final class OciCall extends ApiCall implements OciCaller {

    static final int MAX_BYTES = 512 * 1024;

    private static final int MAX_REQUEST_ID_LENGTH = 128;
    private static final Pattern TENANCY = Pattern.compile("keyId\\s*=\\s*\"([^\"/]*)");

    private final OciPath path;
    private final OciSettings settings;
    private final OciQueueDirectory directory;
    private Map<String, String> parameters = Map.of();

    /** Why no operation is run. It is kept until the caller is authenticated. */
    private @Nullable OciException refusal;

    OciCall(ApiRequest request, OciPath path, OciSettings settings, OciQueueDirectory directory) {
        super(Dialect.OCI, request);
        this.path = path;
        this.settings = settings;
        this.directory = directory;
    }

    @Override
    protected String route() {
        if (request().isThrottled()) {
            throw new EngineException.Overloaded();
        }
        request().webPageRefusal().ifPresent(reason -> {
            throw OciErrors.pageNotAllowed(reason);
        });
        if (request().isLongerThan(MAX_BYTES)) {
            throw OciErrors.payloadTooLarge(MAX_BYTES);
        }
        try {
            String normalized = path.normalized();
            parameters = OciPath.parameters(request().query());
            parameters.values().removeIf(String::isEmpty); // an empty parameter counts as absent
            return normalized;
        } catch (OciException malformed) {
            refusal = malformed;
            return OciHttp.VERSION; // the path of no operation
        }
    }

    @Override
    protected Map<String, String> parameters() {
        return parameters;
    }

    @Override
    protected void routed() {
        String queueId = pathVariables().get("queueId");
        if (queueId != null) {
            recordDestination(queueId);
        }
    }

    /** Notes that the path has operations, but none for the method of the request. */
    void refuseMethod() {
        refusal = OciErrors.methodNotAllowed(request().method());
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return refusal == null ? OciErrors.noSuchPath() : refusal;
    }

    @Override
    protected void render(@Nullable Object body, ApiResponse response) {
        response.header(OciHttp.REQUEST_ID, requestId());
        if (body != null) {
            response.contentType(MediaType.APPLICATION_JSON_VALUE).body(OciJson.write(body));
        }
    }

    /** The request ID sent by the caller, or a new one if there is none or it is too long. */
    private String requestId() {
        String id = request().header(OciHttp.REQUEST_ID);
        return id == null || id.isEmpty() || id.length() > MAX_REQUEST_ID_LENGTH
                ? UUID.randomUUID().toString().replace("-", "").toUpperCase(Locale.ROOT)
                : id;
    }

    /** Keys have no accounts, so the tenancy selects one only if the API is open. */
    @Override
    public String account() {
        return principal() == null ? Tenancies.accountOf(tenancy()) : Tenancies.DEFAULT_ACCOUNT;
    }

    /** The display name. The OCID of a primary consumer group is that of its queue. */
    @Override
    protected @Nullable String findQueueName() {
        if ("CreateQueue".equals(action())) {
            return JsonBody.field(request().body(), "displayName");
        }
        String id = pathVariables().getOrDefault("queueId", pathVariables().getOrDefault("consumerGroupId", ""));
        return directory
                .findQueue(account(), Ocid.withoutDeadLetters(id))
                .map(OciQueue::displayName)
                .orElse(null);
    }

    /** The OCID if the request has ended before anything looked for its queue. */
    @Override
    public @Nullable String knownQueueName() {
        String name = recordedQueueName();
        String id = pathVariables().get("queueId");
        if (name == null) {
            return id;
        }
        return id != null && id.endsWith(Ocid.DEAD_LETTERS) ? name + Ocid.DEAD_LETTERS : name;
    }

    /** Every operation on a queue makes this check. */
    @Override
    public void checkMayUseQueue(String displayName) {
        recordQueue(displayName, null);
        OciCaller.super.checkMayUseQueue(displayName);
    }

    @Override
    public Rights rights() {
        return principal() instanceof Key<?> key ? key.rights() : Rights.ALL;
    }

    @Override
    public String tenancy() {
        Matcher keyId = TENANCY.matcher(Objects.requireNonNullElse(request().header(HttpHeaders.AUTHORIZATION), ""));
        return keyId.find() ? keyId.group(1) : "";
    }

    @Override
    public String baseUrl() {
        return settings.publicBaseUrl() != null
                ? settings.publicBaseUrl()
                : CallerAddress.of(request(), settings.forwardedHeaders()) + path.prefix();
    }

    @Override
    public boolean isConnected() {
        return request().isConnected();
    }

    @Override
    public String address() {
        return request().address();
    }
}
