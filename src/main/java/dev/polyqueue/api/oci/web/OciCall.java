package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.OciJson;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.CallEntries;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.ApiResponse;
import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Rights;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/**
 * A request to OCI Queue. After the size, it is checked in the order of contract section 5.2: authentication, route,
 * body, and then the rest. Controllers see it only as an {@link OciCaller}.
 */
final class OciCall extends ApiCall implements OciCaller {

    static final int MAX_BYTES = 512 * 1024;

    private static final int MAX_REQUEST_ID_LENGTH = 128;
    private static final Pattern TENANCY = Pattern.compile("keyId\\s*=\\s*\"([^\"/]*)");

    /** The user agents of the SDKs that send {@code Host} without the port (contract section 1.2). */
    private static final Pattern OMITS_PORT = Pattern.compile("Oracle-(Ruby|DotNet)SDK/");

    private final OciPath path;
    private final OciSettings settings;
    private final OciQueueDirectory directory;
    private Map<String, String> parameters = Map.of();
    private volatile @Nullable String consumerGroup;
    private volatile boolean plainQueue;

    /** A routing error, which is reported only after the caller is authenticated. */
    private @Nullable OciException routingError;

    OciCall(ApiRequest request, OciPath path, OciSettings settings, OciQueueDirectory directory) {
        super(Api.OCI, request);
        this.path = path;
        this.settings = settings;
        this.directory = directory;
    }

    @Override
    protected String route() {
        if (request().isThrottled()) {
            throw new OverloadedException();
        }
        request().webPageRefusal().ifPresent(reason -> {
            throw OciErrors.pageNotAllowed(reason);
        });
        CallerAddress.lengthRefusal(request(), path.prefix()).ifPresent(reason -> {
            throw OciErrors.invalid(reason);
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
            routingError = malformed;
            return OciHttp.VERSION; // matches no operation
        }
    }

    @Override
    protected Map<String, String> parameters() {
        return parameters;
    }

    @Override
    protected ToIntFunction<String> numberParser() {
        return Integer::parseInt;
    }

    @Override
    protected void routed() {
        String queueId = pathVariables().get("queueId");
        if (queueId != null) {
            notes().recordDestination(queueId);
        }
    }

    /** Records that the path exists, but not for the request's HTTP method. */
    void refuseMethod() {
        routingError = OciErrors.methodNotAllowed(request().method());
    }

    @Override
    protected RuntimeException noSuchOperation() {
        return routingError == null ? OciErrors.noSuchPath() : routingError;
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

    @Override
    public CallEntries entries() {
        return notes().entries();
    }

    /** Keys have no accounts, so the tenancy selects one only on a server without keys. */
    @Override
    public String account() {
        return principal() == null ? Tenancies.accountOf(tenancy()) : Tenancies.DEFAULT_ACCOUNT;
    }

    /** Finds the queue's display name, and records the consumer group's on the way. */
    @Override
    protected @Nullable String findQueueName() {
        if ("CreateQueue".equals(action())) {
            return JsonBody.scalars(request().body(), Set.of("displayName")).get("displayName");
        }
        String queueId = pathVariables().get("queueId");
        Optional<OciQueue> queue;
        Optional<OciConsumerGroup> group;
        if (queueId == null) {
            group = Optional.ofNullable(consumerGroupId()).flatMap(id -> directory.findConsumerGroup(account(), id));
            queue = group.map(OciConsumerGroup::queue);
        } else {
            queue = directory.findQueue(account(), Ocid.withoutDeadLetters(queueId));
            group = queue.flatMap(found -> directory.findConsumerGroupOf(found, consumerGroupId()));
        }
        group.ifPresent(
                found -> recordConsumerGroup(found.displayName(), found.queue().hasSeveralGroups()));
        return queue.map(OciQueue::displayName).orElse(null);
    }

    private @Nullable String consumerGroupId() {
        return pathVariables().getOrDefault("consumerGroupId", parameters.get("consumerGroupId"));
    }

    @Override
    public void recordConsumerGroup(String displayName, boolean isOneOfSeveral) {
        consumerGroup = displayName;
        plainQueue = !isOneOfSeveral;
    }

    @Override
    public boolean isOnPlainQueue() {
        return plainQueue;
    }

    /** The consumer group's display name, or its OCID if it was not found. */
    @Override
    public @Nullable String consumerGroupName() {
        String action = action();
        if (action == null || !OciHttp.CONSUMER_GROUP_ACTIONS.contains(action)) {
            return null;
        }
        return consumerGroup != null ? consumerGroup : consumerGroupId();
    }

    /** The queue's display name, or its OCID if the request ended before the queue was looked up. */
    @Override
    public @Nullable String knownQueueName() {
        String name = notes().queueName();
        String id = pathVariables().get("queueId");
        if (name == null) {
            return id;
        }
        return id != null && id.endsWith(Ocid.DEAD_LETTERS) ? name + Ocid.DEAD_LETTERS : name;
    }

    @Override
    public @Nullable String shownQueueName() {
        String group = consumerGroup;
        return group != null
                        && !plainQueue
                        && pathVariables().getOrDefault("queueId", "").endsWith(Ocid.DEAD_LETTERS)
                ? group + Ocid.DEAD_LETTERS
                : knownQueueName();
    }

    /** Also records the queue's name, since every operation on a queue calls this. */
    @Override
    public void checkMayUseQueue(String displayName, Supplier<OciException> missing) {
        notes().recordQueue(displayName, null);
        OciCaller.super.checkMayUseQueue(displayName, missing);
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
    public String messagesEndpoint() {
        if (settings.publicBaseUrl() != null) {
            return settings.publicBaseUrl();
        }
        String agent = Objects.requireNonNullElse(request().header(HttpHeaders.USER_AGENT), "");
        boolean omitsPort = OMITS_PORT.matcher(agent).lookingAt();
        return (omitsPort ? CallerAddress.withListeningPort(request()) : CallerAddress.of(request())) + path.prefix();
    }

    @Override
    public boolean isConnected() {
        return request().isConnected();
    }

    @Override
    public String address() {
        return request().address();
    }

    @Override
    public String name() {
        return request().name();
    }
}
