package dev.polyqueue.platform.push;

import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Posts to HTTP endpoints without blocking a thread while waiting for the response. Redirects are not followed. No
 * thread is started before the first request.
 */
@Component
public class PushClient implements AutoCloseable {

    private static final FailureLog failures = new FailureLog(PushClient.class);

    private static final String SUSPENDED = "a kept server does not push messages between test runs";

    private final PushPolicy policy;
    private final Executor executor;
    private final PushSettings settings;
    private final Set<PushExchange> unanswered = ConcurrentHashMap.newKeySet();
    private volatile boolean suspended;
    private @Nullable Connections pooled;
    private @Nullable Connections singleUse;
    private boolean closed;

    PushClient(PushPolicy policy, PushSettings settings, @Qualifier(PushConfiguration.EXECUTOR) Executor executor) {
        this.policy = policy;
        this.executor = executor;
        this.settings = settings;
    }

    /**
     * Posts a message, and discards the body of the response. If the endpoint has closed an idle connection, tries once
     * more on a new one. The future completes within the timeout, and never exceptionally.
     *
     * @param host the request's host
     * @param defaultTimeout how long to wait for the response, unless {@code polyqueue.push.timeout} is set
     * @param request creates the request; may block
     */
    public CompletableFuture<PushResult> post(String host, Duration defaultTimeout, Supplier<PushRequest> request) {
        Duration timeout = Objects.requireNonNullElse(settings.timeout(), defaultTimeout);
        long startedAt = System.nanoTime();
        Function<Supplier<Connections>, PushExchange> attempt = connections -> {
            PushExchange exchange = PushExchange.withoutBody();
            Duration left = timeout.minusNanos(System.nanoTime() - startedAt);
            exchange.after(left, () -> exchange.abort("no response within " + timeout.toMillis() + " ms"));
            start(exchange, host, request, connections);
            return exchange;
        };
        PushExchange first = attempt.apply(this::pooled);
        return first.ended()
                .thenCompose(_ -> (first.hitStaleConnection() ? attempt.apply(this::singleUse) : first).ended())
                .thenApply(PushResult::of);
    }

    /**
     * Posts a request on a connection of its own. If that breaks, the endpoint broke it during this request, whereas a
     * pooled one may have been closed for being idle. The caller limits the number of such exchanges, and aborts those
     * that take too long.
     *
     * @param host the request's host
     * @param request creates the request; may block
     */
    public void call(PushExchange exchange, String host, Duration connectTimeout, Supplier<PushRequest> request) {
        exchange.connectWithin(connectTimeout);
        start(exchange, host, request, this::singleUse);
    }

    private void start(
            PushExchange exchange, String host, Supplier<PushRequest> request, Supplier<Connections> connections) {
        unanswered.add(exchange);
        if (suspended) {
            exchange.abort(SUSPENDED);
        }
        // Cleared on completion, so that a task still queued after the timeout does not keep the message in memory.
        AtomicReference<@Nullable Supplier<PushRequest>> pending = new AtomicReference<>(request);
        var _ = exchange.ended().thenRun(() -> {
            pending.set(null);
            unanswered.remove(exchange);
        });
        // Checks the host for every push, because the HTTP client resolves it only for new connections.
        CompletableFuture<?> sending = policy.lookUp(host)
                .thenAcceptAsync(
                        refusal -> {
                            Supplier<PushRequest> wanted = pending.getAndSet(null);
                            if (refusal != null) {
                                exchange.fail(refusal);
                            } else if (wanted != null) {
                                connections.get().send(wanted.get(), exchange);
                            }
                        },
                        executor)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        exchange.fail(failure);
                    }
                });
        failures.watch(sending, "Cannot send a request to the host {}", host);
    }

    /** Aborts the exchanges in progress. Until {@link #resume}, new ones fail without sending a request. */
    public void suspend() {
        suspended = true;
        unanswered.forEach(exchange -> exchange.abort(SUSPENDED));
    }

    public void resume() {
        suspended = false;
    }

    private synchronized Connections pooled() {
        if (pooled == null) {
            // Generous, because a request that has to wait for a connection resolves its host on the I/O thread
            pooled = open(settings.inFlight() * 2, true);
        }
        return pooled;
    }

    private synchronized Connections singleUse() {
        if (singleUse == null) {
            singleUse = open(Integer.MAX_VALUE, false); // a shared limit would let hanging endpoints block the others
        }
        return singleUse;
    }

    private Connections open(int max, boolean keepAlive) {
        if (closed) {
            throw new IllegalStateException("the server is stopping");
        }
        return new Connections(policy, max, keepAlive);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (pooled != null) {
            pooled.close();
        }
        if (singleUse != null) {
            singleUse.close();
        }
    }
}
