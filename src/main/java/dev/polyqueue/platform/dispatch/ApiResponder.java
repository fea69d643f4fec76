package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ClaimedMessages.Outcome;
import dev.polyqueue.platform.http.ApiResponse;
import dev.polyqueue.platform.tracing.ObservedRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.method.ControllerAdviceBean;

/**
 * Turns the outcome of a call into its response. Spring's own handling of futures would run Spring MVC a second time
 * and write with blocking calls, which costs several times the processor time of a send.
 */
@Component
public final class ApiResponder {

    /**
     * Some clients close their side of the connection as soon as they have sent the request, but still read the
     * response.
     */
    static final long MAX_HALF_CLOSED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Map<Api, ApiAdvice> advices = new EnumMap<>(Api.class);
    private final RequestObserver observer;

    private final @Nullable CallListener listener;

    ApiResponder(ApplicationContext context, RequestObserver observer, @Nullable CallListener listener) {
        this.listener = listener;
        this.observer = observer;
        List<ControllerAdviceBean> all = ControllerAdviceBean.findAnnotatedBeans(context);
        for (String controller : context.getBeanNamesForAnnotation(ApiController.class)) {
            Class<?> type = Objects.requireNonNull(context.getType(controller));
            Api api = Objects.requireNonNull(context.findAnnotationOnBean(controller, ApiController.class))
                    .value();
            advices.computeIfAbsent(api, _ -> ApiAdvice.of(type, all));
        }
    }

    /** Ensures that the listener is told about the end of a call, even if the client leaves before the response. */
    void begin(ApiCall call) {
        if (listener != null) {
            call.request().exchange().whenClosed(() -> ended(call, 0, null));
        }
    }

    private void ended(ApiCall call, int status, @Nullable Object body) {
        if (listener != null && call.end()) {
            listener.ended(call, status, body instanceof ApiError error ? error : null);
        }
    }

    /** Responds with the API's error for a failure. For filters; controllers just throw. */
    public void fail(ApiCall call, Throwable failure) {
        respond(call, CompletableFuture.failedFuture(failure), null);
    }

    /** @param status the value of the method's {@code @ResponseStatus}, or null */
    void respond(ApiCall call, CompletableFuture<?> outcome, @Nullable HttpStatusCode status) {
        if (listener != null && !outcome.isDone()) {
            listener.pending(call);
        }
        call.request().exchange().respondWhen(outcome, () -> render(call, outcome, status));
    }

    private ApiResponse render(ApiCall call, CompletableFuture<?> outcome, @Nullable HttpStatusCode status) {
        try {
            Object result = outcome.join();
            if (call.holdsMessages()
                    && call.elapsedNanos() > MAX_HALF_CLOSED_NANOS
                    && call.request().exchange().hasLeftMeanwhile()) {
                return cut(call);
            }
            ApiResponse response = render(call, result, status);
            call.settle(Outcome.SENT);
            observer.responded(observed(call, response));
            ended(call, response.status(), null);
            return response;
        } catch (RuntimeException | Error failure) {
            Throwable cause = EngineException.causeOf(failure);
            if (cause instanceof ConnectionDroppedException) {
                call.settle(Outcome.LOST);
                return cut(call);
            }
            call.settle(Outcome.WITHHELD);
            Object error = Objects.requireNonNull(advices.get(call.api())).handle(cause, call);
            ApiResponse response = render(call, error, null);
            if (call.notes().faultId() == null) {
                observer.failed(observed(call, response), call.notes().keyId(), cause);
            } else {
                observer.responded(observed(call, response)); // no warning for an injected fault
            }
            ended(call, response.status(), error instanceof ResponseEntity<?> entity ? entity.getBody() : error);
            return response;
        }
    }

    private static ApiResponse render(ApiCall call, @Nullable Object result, @Nullable HttpStatusCode status) {
        ApiResponse response = new ApiResponse();
        if (result instanceof ResponseEntity<?> entity) {
            response.status(entity.getStatusCode().value());
            entity.getHeaders().forEach((name, values) -> response.header(name, String.join(", ", values)));
            call.render(entity.getBody(), response);
        } else {
            call.render(result, status == null ? response : response.status(status.value()));
        }
        return response;
    }

    private ApiResponse cut(ApiCall call) {
        ended(call, 0, null);
        call.request().exchange().cut();
        return new ApiResponse();
    }

    private static ObservedRequest observed(ApiCall call, ApiResponse response) {
        String action = Objects.requireNonNullElse(call.action(), "unknown");
        String api = call.api().label();
        return new ObservedRequest(
                call.request(), api, action, call.notes().destination(), response.status(), call.elapsedNanos());
    }
}
