package dev.polyqueue.platform.web;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.EngineException.Overloaded;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.platform.web.FaultInjector.ConnectionDropped;
import dev.polyqueue.platform.web.RequestObserver.ObservedRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request to an API and its response, which may come later. It is written by the thread that completes the request.
 *
 * @param <R> the result of the request
 */
public abstract class HttpExchange<R> {

    /**
     * The wait in nanoseconds after which a client that has closed its side of the connection counts as disconnected. Some close
     * it as soon as they have sent the request, but still read the response.
     */
    private static final long MAX_HALF_CLOSED_NANOS = 50_000_000;

    /** Rendering more would delay others on the thread that has completed the request. */
    private static final int MAX_QUICK_BYTES = 8_000;

    private static final Logger log = LoggerFactory.getLogger(HttpExchange.class);

    private final ApiRequest request;
    private final ApiResponse response;
    private final RequestObserver observer;
    private final long start = System.nanoTime();
    private String action = "unknown";
    private @Nullable String destination;

    protected HttpExchange(ApiRequest request, ApiResponse response, RequestObserver observer) {
        this.request = request;
        this.response = response;
        this.observer = observer;
    }

    public final ApiRequest request() {
        return request;
    }

    /**
     * Names the action, for metrics and traces. Not to be called if the request names no known action.
     *
     * @param name one of a bounded set of names
     */
    public final void recordAction(String name) {
        action = name;
    }

    /** Names the queue or topic, for metrics and traces. */
    public final void recordDestination(String name) {
        destination = name;
    }

    /** About how many bytes the result has at most once it is rendered; 0 if it is always rendered at once. */
    protected long renderedBytes(R result) {
        return 0;
    }

    /** Whether the client must get the result, because {@link #undelivered} has something to undo. */
    protected abstract boolean mustArrive(R result);

    /** Called if the client did not get the result. */
    protected abstract void undelivered(R result);

    /** Writes the result into the response. */
    protected abstract void render(R result, ApiResponse to);

    /** Writes the error of a failed request into the response. */
    protected abstract void renderError(Throwable failure, ApiResponse to);

    /** Responds with the outcome of the future when it is complete. */
    public final void answer(CompletableFuture<? extends R> future) {
        future.whenComplete((result, failure) -> {
            try {
                if (failure == null) {
                    answerSoon(result);
                } else {
                    fail(failure);
                }
            } catch (RuntimeException | Error bug) { // the future would hide it
                log.error("Failed to respond to a request", bug);
                response.abandon();
            }
        });
    }

    private void answerSoon(R result) {
        answer(result);
    }

    /** Starts a request that may block on another thread, and responds with the outcome of its future. */
    public final void answerOnWorker(Supplier<CompletableFuture<? extends R>> call) {
        if (request.isThrottled()) {
            fail(new Overloaded());
            return;
        }
        request.runOnWorker(() -> {
            CompletableFuture<? extends R> future;
            try {
                future = call.get();
            } catch (RuntimeException | Error refused) {
                fail(refused);
                return;
            }
            answer(future);
        });
    }

    public final void answer(R result) {
        if (mustArrive(result) && isAbandoned()) {
            undelivered(result);
            response.abandon();
            return;
        }
        try {
            render(result, response);
        } catch (RuntimeException | Error bug) {
            undelivered(result);
            fail(bug);
            return;
        }
        response.send(() -> undelivered(result));
        observer.answered(observed());
    }

    public final void fail(Throwable failure) {
        log.debug("A request has failed", failure);
        Throwable cause = EngineException.causeOf(failure);
        if (cause instanceof ConnectionDropped) {
            response.abandon();
            return;
        }
        try {
            renderError(failure, response);
        } catch (RuntimeException bug) {
            response.abandon();
            throw bug;
        }
        response.send();
        observer.failed(observed(), cause);
    }

    private ObservedRequest observed() {
        return new ObservedRequest(request, action, destination, response.status(), System.nanoTime() - start);
    }

    private boolean isAbandoned() {
        return !request.isConnected() && System.nanoTime() - start > MAX_HALF_CLOSED_NANOS;
    }
}
