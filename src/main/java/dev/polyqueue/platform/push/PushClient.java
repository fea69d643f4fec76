package dev.polyqueue.platform.push;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManager;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.Message;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityProducer;
import org.apache.hc.core5.http.nio.entity.DiscardingEntityConsumer;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.http.nio.support.BasicResponseConsumer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Posts messages to HTTP endpoints without blocking a thread while waiting for the response. Redirects are not followed
 * and count as failures. Response bodies are discarded.
 */
@Component
public class PushClient implements AutoCloseable {

    private static final int MAX_HEADERS = 100;
    private static final int MAX_HEADER_BYTES = 8 * 1024;
    private static final TimeValue MAX_IDLE_TIME = TimeValue.ofSeconds(30);

    private final PushPolicy policy;
    private final Executor executor;
    private final PushSettings settings;
    private final PoolingAsyncClientConnectionManager connections;
    private final CloseableHttpAsyncClient client;
    private final Set<CompletableFuture<Integer>> unanswered = ConcurrentHashMap.newKeySet();
    private volatile boolean suspended;

    PushClient(PushPolicy policy, PushSettings settings, @Qualifier(PushConfiguration.EXECUTOR) Executor executor) {
        this.policy = policy;
        this.executor = executor;
        this.settings = settings;
        Timeout longest = Timeout.ofSeconds(PushSettings.MAX_TIMEOUT_SECONDS); // each push has its own deadline too
        this.connections = PoolingAsyncClientConnectionManagerBuilder.create()
                .setDnsResolver(policy)
                // Generous, because a request that has to wait for a connection resolves its host on the I/O thread
                .setMaxConnTotal(settings.inFlight() * 2)
                .setMaxConnPerRoute(settings.inFlight() * 2)
                .setDefaultConnectionConfig(
                        ConnectionConfig.custom().setConnectTimeout(longest).build())
                .setDefaultTlsConfig(TlsConfig.custom()
                        .setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_1)
                        .setHandshakeTimeout(longest)
                        .build())
                .build();
        this.client = HttpAsyncClients.custom()
                .setConnectionManager(connections)
                // no proxy, which would resolve names itself
                .setRoutePlanner(new DefaultRoutePlanner(DefaultSchemePortResolver.INSTANCE))
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setResponseTimeout(longest)
                        .setAuthenticationEnabled(false)
                        .build())
                .setHttp1Config(Http1Config.custom()
                        .setMaxHeaderCount(MAX_HEADERS)
                        .setMaxLineLength(MAX_HEADER_BYTES)
                        .build())
                .setIOReactorConfig(IOReactorConfig.custom().setIoThreadCount(1).build())
                .evictIdleConnections(MAX_IDLE_TIME)
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableContentCompression()
                .build();
        client.start();
    }

    /**
     * Posts a message. The future completes within the timeout, and never exceptionally.
     *
     * @param host the request's host
     * @param defaultTimeout how long to wait for the response, unless {@code polyqueue.push.timeout} is set
     * @param request creates the request; may block
     */
    public CompletableFuture<PushResult> post(String host, Duration defaultTimeout, Supplier<PushRequest> request) {
        Duration timeout = Objects.requireNonNullElse(settings.timeout(), defaultTimeout);
        CompletableFuture<Integer> answered = new CompletableFuture<>();
        unanswered.add(answered);
        if (suspended) {
            abort(answered);
        }
        // Cleared on completion, so that a task still queued after the timeout does not keep the message in memory.
        AtomicReference<@Nullable Supplier<PushRequest>> pending = new AtomicReference<>(request);
        var unused = answered.whenComplete((status, failure) -> {
            pending.set(null);
            unanswered.remove(answered);
        });
        // Checks the host for every push, because the HTTP client resolves it only for new connections.
        var unusedSend = policy.lookUp(host)
                .thenAcceptAsync(
                        refusal -> {
                            Supplier<PushRequest> wanted = pending.getAndSet(null);
                            if (refusal != null) {
                                answered.completeExceptionally(refusal);
                            } else if (wanted != null) {
                                send(wanted.get(), answered);
                            }
                        },
                        executor)
                .whenComplete((sent, failure) -> {
                    if (failure != null) {
                        answered.completeExceptionally(failure);
                    }
                });
        return answered.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(PushResult::answered)
                .exceptionally(failure -> PushResult.unanswered(failure, timeout));
    }

    /** Aborts the pushes in progress. Until {@link #resume}, new pushes fail without sending a request. */
    public void suspend() {
        suspended = true;
        unanswered.forEach(PushClient::abort);
    }

    public void resume() {
        suspended = false;
    }

    private static void abort(CompletableFuture<Integer> push) {
        push.completeExceptionally(new IllegalStateException("a kept server pushes nothing between test runs"));
    }

    private void send(PushRequest push, CompletableFuture<Integer> answered) {
        HttpAddress to = push.to();
        if (answered.isDone()) {
            return; // the push was aborted, or creating the request took longer than the timeout
        }
        HttpHost host = new HttpHost(to.url().getScheme(), StringUtils.deleteAny(to.host(), "[]"), to.port());
        BasicHttpRequest request = new BasicHttpRequest("POST", host, to.target());
        to.basicAuthorization().ifPresent(value -> request.setHeader(HttpHeaders.AUTHORIZATION, value));
        push.headers().forEach(request::setHeader);
        Future<?> exchange = client.execute(
                new BasicRequestProducer(request, new BasicAsyncEntityProducer(push.body(), null)),
                new BasicResponseConsumer<>(new DiscardingEntityConsumer<Void>()),
                new Completion(answered));
        var unused = answered.whenComplete((status, failure) -> {
            if (failure != null) {
                exchange.cancel(true); // closes the connection, even if the response keeps trickling
            }
        });
    }

    private record Completion(CompletableFuture<Integer> answered)
            implements FutureCallback<Message<HttpResponse, Void>> {

        @Override
        public void completed(Message<HttpResponse, Void> response) {
            answered.complete(response.getHead().getCode());
        }

        @Override
        public void failed(Exception failure) {
            answered.completeExceptionally(failure);
        }

        @Override
        public void cancelled() {
            answered.cancel(false);
        }
    }

    @Override
    public void close() {
        connections.close(CloseMode.IMMEDIATE); // unanswered pushes are retried when their leases expire
        client.close(CloseMode.GRACEFUL);
    }
}
