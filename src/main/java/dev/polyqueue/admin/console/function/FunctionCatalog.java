package dev.polyqueue.admin.console.function;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.poll.PollerSupervisor;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Describes functions and event source mappings from this server's memory, without secrets. */
@Component
@ConditionalOnConsole
public class FunctionCatalog {

    private static final String NO_ENDPOINT =
            "The function has no endpoint. Set POLYQUEUE_LAMBDA_ENDPOINT, or declare one in a queue file.";

    private final FunctionRegistry registry;
    private final EndpointResolver endpoints;
    private final PollerSupervisor pollers;

    FunctionCatalog(FunctionRegistry registry, EndpointResolver endpoints, PollerSupervisor pollers) {
        this.registry = registry;
        this.endpoints = endpoints;
        this.pollers = pollers;
    }

    /** The mappings of some queues, by the names of their functions. */
    public List<EventSourceMapping> mappings(Predicate<QueueKey> queues) {
        return registry.current().mappings().stream()
                .filter(mapping -> queues.test(mapping.queue()))
                .sorted(Comparator.comparing(mapping -> mapping.function().name()))
                .toList();
    }

    /** The URL of a function; null if it has none. */
    public @Nullable String endpoint(FunctionKey function) {
        return endpoints.find(function).map(Endpoint::urlWithoutSecrets).orElse(null);
    }

    public MappingView describe(EventSourceMapping mapping) {
        MappingDefinition definition = mapping.definition();
        String endpoint = endpoint(mapping.function());
        return new MappingView(
                mapping.id().toString(),
                definition.functionName(),
                endpoint,
                definition.enabled(),
                mapping.attached(),
                definition.batchSize(),
                definition.window().toSeconds(),
                definition.reportsItemFailures(),
                definition.filters(),
                definition.maximumConcurrency(),
                definition.enabled() && endpoint == null ? NO_ENDPOINT : null,
                pollers.latestFailure(mapping.id())
                        .map(latest -> new FailureView(
                                latest.reason(), Instant.ofEpochMilli(latest.time()), latest.recovered()))
                        .orElse(null));
    }
}
