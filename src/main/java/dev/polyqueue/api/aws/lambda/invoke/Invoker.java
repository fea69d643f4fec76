package dev.polyqueue.api.aws.lambda.invoke;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.invoke.KeyedSemaphore.Permit;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.push.PushClient;
import dev.polyqueue.platform.push.PushExchange;
import dev.polyqueue.platform.push.PushRequest;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;

/** Invokes functions, within the limit of each URL (contract section 2). No thread waits for a permit or an answer. */
@Component
@EnableConfigurationProperties(InvokeSettings.class)
public class Invoker implements ServerState {

    private static final FailureLog failures = new FailureLog(Invoker.class);

    private static final String INVOCATION_TYPE = "X-Amz-Invocation-Type";
    private static final int MAX_REMEMBERED_URLS = 10_000;

    private final PushClient client;
    private final InvokeSettings settings;
    private final AnswerMemory memory;
    private final InvocationMetrics metrics;
    private final KeyedSemaphore semaphore = new KeyedSemaphore();
    private final Set<Invocation> running = ConcurrentHashMap.newKeySet();

    /** The URLs that have answered an event. At any other, a closed connection means that no function is up yet. */
    private final Set<String> answered = Collections.newSetFromMap(Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_REMEMBERED_URLS)
            .<String, Boolean>build()
            .asMap());

    Invoker(PushClient client, InvokeSettings settings, MemoryBudget budget, InvocationMetrics metrics) {
        this.client = client;
        this.settings = settings;
        this.memory = new AnswerMemory(budget);
        this.metrics = metrics;
    }

    /**
     * Waits for a permit for the endpoint's URL, first come, first served. The future completes on a thread that must
     * not block, and never exceptionally. Cancelling it withdraws the request; if that fails, the permit must be
     * closed.
     */
    public CompletableFuture<InvocationPermit> awaitPermit(Endpoint endpoint) {
        HttpAddress to = address(endpoint.url().toString());
        Permit permit = semaphore.request(endpoint.url().toString(), endpoint.concurrency());
        CompletableFuture<InvocationPermit> result = new CompletableFuture<>();
        var _ = result.whenComplete((_, cancellation) -> {
            if (cancellation != null) {
                permit.close();
            }
        });
        var _ = permit.granted()
                .thenRun(() ->
                        result.complete(new InvocationPermit(permit, event -> invoke(endpoint, to, permit, event))));
        return result;
    }

    private CompletableFuture<Outcome> invoke(
            Endpoint endpoint, HttpAddress to, Permit permit, Supplier<byte[]> event) {
        CompletableFuture<Boolean> bodyFreed = new CompletableFuture<>();
        PushExchange exchange = new PushExchange(
                AnswerMemory.MAX_ANSWER_BYTES,
                () -> memory.awaitTurn(endpoint.url().toString(), bodyFreed));
        Invocation invocation =
                new Invocation(endpoint.function().account(), endpoint, exchange, settings.maxDuration());
        running.add(invocation);
        var _ = invocation.outcome().thenRun(() -> bodyFreed.complete(true));
        CompletableFuture<?> ended = exchange.ended().thenAccept(response -> {
            String url = endpoint.url().toString();
            Outcome outcome = Outcomes.of(endpoint, response, exchange.isSent(), answered.contains(url));
            if (response.status() != 0 && outcome.kind().hasReachedFunction()) {
                answered.add(url);
            }
            running.remove(invocation);
            permit.close();
            invocation.outcome().complete(outcome);
        });
        failures.watch(ended, "Cannot determine an invocation's outcome");
        CompletableFuture<Outcome> recorded = metrics.record(endpoint.function(), invocation.outcome());
        client.call(exchange, to.host(), settings.connectTimeout(), () -> request(to, "RequestResponse", event.get()));
        return recorded;
    }

    /**
     * Posts {@code {}} with the invocation type {@code DryRun}, to which an endpoint answers 204 without running the
     * function. It takes no permit, so it must not be sent to the Runtime Interface Emulator, which ignores the type.
     *
     * @param url a URL that {@link HttpAddress#of} accepts
     * @return why the endpoint did not answer so; empty if it did. Completes within twice the time to connect
     */
    public CompletableFuture<Optional<String>> dryRun(String url) {
        HttpAddress to = address(url);
        byte[] event = "{}".getBytes(StandardCharsets.UTF_8);
        return client.post(to.host(), settings.connectTimeout().multipliedBy(2), () -> request(to, "DryRun", event))
                .thenApply(result -> result.status() == HttpStatus.NO_CONTENT.value()
                        ? Optional.empty()
                        : Optional.of(Objects.requireNonNullElse(
                                result.failure(), "the endpoint returned status " + result.status())));
    }

    private static HttpAddress address(String url) {
        return HttpAddress.of(url).orElseThrow().withDefaultPath("/");
    }

    private static PushRequest request(HttpAddress to, String type, byte[] event) {
        return new PushRequest(
                to, Map.of(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE, INVOCATION_TYPE, type), event);
    }

    /** Releases the permits that invocations of these accounts hold beyond their timeouts, now or once those pass. */
    public void reset(Collection<String> accounts) {
        running.stream()
                .filter(invocation -> accounts.contains(invocation.account()))
                .toList()
                .forEach(Invocation::reset);
    }

    @Override
    public void clear() {
        answered.clear();
    }
}
