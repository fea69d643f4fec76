package dev.polyqueue.api.mns;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Rights;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.CallerAddress;
import dev.polyqueue.platform.web.FaultInjector;
import dev.polyqueue.platform.web.FaultInjector.ApiCall;
import dev.polyqueue.platform.web.HttpApi;
import dev.polyqueue.platform.web.HttpExchange;
import dev.polyqueue.platform.web.RequestObserver;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Entry point of MNS requests. Checks follow the order of contract
 * section 1.12: route, version, credentials, then those of the operation.
 */
final class MnsEndpoint implements HttpApi {

    /** Enough for a batch of 64 KB with every character written as a character reference, plus its markup. */
    private static final int MAX_BYTES = 1 << 20;

    /** The operations that store messages. */
    private static final Set<String> STORING = Set.of(SendMessage.SINGLE, "PublishMessage");

    private final SingletonSupplier<Routes> routes;
    private final MnsSettings settings;
    private final Signatures signatures;
    private final RequestObserver observer;
    private final FaultInjector faults;

    /** @param routes called at the first request, since filters are created before the database is available */
    MnsEndpoint(
            Supplier<Routes> routes,
            MnsSettings settings,
            Signatures signatures,
            RequestObserver observer,
            FaultInjector faults) {
        this.routes = SingletonSupplier.of(routes);
        this.settings = settings;
        this.signatures = signatures;
        this.observer = observer;
        this.faults = faults;
    }

    @Override
    public boolean serve(ApiRequest request, ApiResponse response) {
        boolean isMns = MnsRequestDetector.isMns(request)
                || MnsRequestDetector.mayBeMns(request) && !MnsRequestDetector.isSqsForm(request.body());
        if (isMns) {
            String host = settings.hostOf(request);
            Exchange exchange = new Exchange(request, response, host, observer);
            exchange.answerOnWorker(() -> run(exchange, host));
        }
        return isMns;
    }

    private CompletableFuture<? extends MnsResponse> run(Exchange exchange, String host) {
        ApiRequest request = exchange.request();
        if (request.isFromOtherSite()) {
            throw MnsErrors.pageNotAllowed();
        }
        MnsPath path = MnsPath.of(request);
        if (request.isLongerThan(MAX_BYTES)) {
            throw MnsErrors.requestTooLarge(MAX_BYTES);
        }
        Query query = Query.parse(request.query());
        Routes.Match match = routes.obtain().find(request.method(), path, query);
        exchange.recordAction(match.operation());
        match.variables().stream().findFirst().ifPresent(exchange::recordDestination);
        String version = request.header(MnsRequestDetector.VERSION_HEADER);
        if (version != null && !version.equals(MnsRequestDetector.VERSION)) {
            throw MnsErrors.invalidVersion(version);
        }
        Key<String> key = signatures.check(request, path.segments(match.prefix()), query);
        Rights rights = key == null ? Rights.ALL : key.rights();
        checkAction(match.operation(), request.body(), rights);
        if (key != null) {
            key.use(STORING.contains(match.operation()), MnsErrors::throttled);
        }
        Call call = new Call(
                Call.addressed(CallerAddress.of(request, settings.forwardedHeaders()), settings, key),
                match.variables(),
                query,
                request,
                settings.publicBaseUrl() != null ? host : host + path.prefix(match.prefix()),
                rights,
                exchange::recordAction);
        return faults.run(
                () -> apiCall(match, path, call),
                request::runOnWorker,
                () -> match.action().run(call));
    }

    private static ApiCall apiCall(Routes.Match match, MnsPath path, Call call) {
        boolean isBatch = SendMessage.isBatch(match.operation(), call.request().body());
        boolean namesQueue =
                !call.path().isEmpty() && path.parts().get(match.prefix()).equals("queues");
        return new ApiCall(
                Dialect.MNS,
                call.owner().id(),
                isBatch ? SendMessage.BATCH : match.operation(),
                () -> namesQueue ? call.path().get(0) : null);
    }

    /** Whoever may use an operation on one message may also use the one on several. */
    private static void checkAction(String operation, byte[] body, Rights rights) {
        boolean allowed = rights.allowsAction(operation)
                || rights.allowsAction(StringUtils.delete(operation, "Batch"))
                || rights.allowsAction(SendMessage.BATCH) && SendMessage.isBatch(operation, body);
        if (!allowed) {
            throw MnsErrors.accessDenied("use " + operation);
        }
    }

    /** An MNS request and its answer. */
    private static final class Exchange extends HttpExchange<MnsResponse> {

        private final String host;
        private final String requestId = Ids.newRequestId();

        /** @param host base URL from which error documents take their {@code HostId} */
        Exchange(ApiRequest request, ApiResponse response, String host, RequestObserver observer) {
            super(request, response, observer);
            this.host = host;
        }

        @Override
        protected void render(MnsResponse answer, ApiResponse to) {
            head(answer.status(), to);
            if (answer.location() != null) {
                to.header("Location", answer.location());
            }
            if (answer.body() != null) {
                to.contentType(XmlWriter.CONTENT_TYPE).body(answer.body().bytes());
            }
        }

        @Override
        protected void renderError(Throwable failure, ApiResponse to) {
            MnsException error = MnsException.of(failure);
            head(error.status(), to);
            to.contentType(XmlWriter.CONTENT_TYPE).body(error.document(requestId, host));
        }

        private void head(int status, ApiResponse to) {
            to.status(status)
                    .header("x-mns-request-id", requestId)
                    .header(MnsRequestDetector.VERSION_HEADER, MnsRequestDetector.VERSION)
                    .header("Server", "AliyunMNS");
        }

        @Override
        protected boolean mustArrive(MnsResponse answer) {
            return answer.undelivered() != null;
        }

        @Override
        protected void undelivered(MnsResponse answer) {
            if (answer.undelivered() != null) {
                answer.undelivered().run();
            }
        }
    }
}
