package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.security.keys.Rights;
import dev.polyqueue.api.oci.auth.NotAuthenticatedException;
import dev.polyqueue.api.oci.auth.SignatureVerifier;
import dev.polyqueue.api.oci.auth.SignatureVerifier.SignedRequest;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.CallerAddress;
import dev.polyqueue.platform.web.FaultInjector;
import dev.polyqueue.platform.web.FaultInjector.ApiCall;
import dev.polyqueue.platform.web.HttpApi;
import dev.polyqueue.platform.web.RequestObserver;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Entry point of OCI Queue requests. Checks follow the order of contract
 * section 5.2: authentication, route, body, then the rest.
 */
final class OciEndpoint implements HttpApi {

    private static final int MAX_BYTES = 512 * 1024;
    private static final int MAX_REQUEST_ID_LENGTH = 128;

    private final SingletonSupplier<OciRoutes> routes;
    private final OciSettings settings;
    private final Keys<PublicKey> keys;
    private final SignatureVerifier verifier;
    private final RequestObserver observer;
    private final FaultInjector faults;

    /** @param routes called at the first request, since filters are created before the database is available */
    OciEndpoint(
            Supplier<OciRoutes> routes,
            OciSettings settings,
            Keys<PublicKey> keys,
            InstantSource clock,
            RequestObserver observer,
            FaultInjector faults) {
        this.routes = SingletonSupplier.of(routes);
        this.settings = settings;
        this.keys = keys;
        this.verifier = new SignatureVerifier(keys, clock);
        this.observer = observer;
        this.faults = faults;
    }

    @Override
    public boolean serve(ApiRequest request, ApiResponse response) {
        OciPath path = OciPath.of(request.path());
        if (path != null) {
            OciExchange exchange = new OciExchange(request, response, requestId(request), observer);
            exchange.answerOnWorker(() -> run(exchange, path));
        }
        return path != null;
    }

    private CompletableFuture<? extends OciResponse> run(OciExchange exchange, OciPath path) {
        ApiRequest request = exchange.request();
        if (request.isFromOtherSite()) {
            throw OciErrors.pageNotAllowed();
        }
        if (request.isLongerThan(MAX_BYTES)) {
            throw OciErrors.payloadTooLarge(MAX_BYTES);
        }
        Key<?> key = authenticate(request);
        List<String> segments = path.segments();
        OciRoutes.Match match = routes.obtain().find(request.method(), segments);
        exchange.recordAction(match.operation());
        if (key != null) {
            key.use(match.operation().equals("PutMessages"), OciErrors::tooManyRequests);
        }
        if (segments.get(0).equals("queues")) {
            match.variables().stream().findFirst().ifPresent(exchange::recordDestination);
        }
        Call call = new Call(
                match.variables(),
                OciPath.parameters(request.query()),
                request::header,
                request.body(),
                baseUrl(request, path),
                request,
                key == null ? Rights.ALL : key.rights());
        routes.obtain().checkRights(match, call);
        return faults.run(
                () -> new ApiCall(
                        Dialect.OCI,
                        Ocid.account(),
                        match.operation(),
                        () -> routes.obtain().queueName(match, call)),
                request::runOnWorker,
                () -> match.action().run(call));
    }

    /** Returns the key of the caller; null if there are no keys, so that every request is accepted (D3). */
    private @Nullable Key<PublicKey> authenticate(ApiRequest request) {
        if (!keys.areRequired()) {
            return null;
        }
        String query = request.query();
        String target = request.path() + (query == null ? "" : "?" + query);
        try {
            return verifier.verify(new SignedRequest(request.method(), target, request::header, request.body()));
        } catch (NotAuthenticatedException refused) {
            throw OciErrors.notAuthenticated(String.valueOf(refused.getMessage()));
        }
    }

    private String baseUrl(ApiRequest request, OciPath path) {
        return settings.publicBaseUrl() != null
                ? settings.publicBaseUrl()
                : CallerAddress.of(request, settings.forwardedHeaders()) + path.prefix();
    }

    /** The request ID sent by the caller, or a new one if there is none or it is too long. */
    private static String requestId(ApiRequest request) {
        String id = request.header("opc-request-id");
        return id == null || id.isEmpty() || id.length() > MAX_REQUEST_ID_LENGTH
                ? UUID.randomUUID().toString().replace("-", "").toUpperCase(Locale.ROOT)
                : id;
    }
}
