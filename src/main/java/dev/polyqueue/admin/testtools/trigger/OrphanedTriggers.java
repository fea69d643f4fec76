package dev.polyqueue.admin.testtools.trigger;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.api.aws.lambda.Endpoints;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.api.aws.lambda.mapping.MappingService;
import dev.polyqueue.api.aws.lambda.poll.MappingObserver;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.platform.AccountWarnings;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/**
 * Removes an attached trigger whose listener is gone, as after its test was killed. It would otherwise keep its batch
 * from the consumers of later tests.
 */
@Component
@ConditionalOnTestTools
final class OrphanedTriggers implements MappingObserver {

    /** The real time between an event that has not reached the listener and the dry run that decides. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final MappingService mappings;
    private final Endpoints endpoints;
    private final Invoker invoker;
    private final AccountWarnings warnings;
    private final Executor executor;
    private final Executor afterGrace;
    private final Set<UUID> suspects = ConcurrentHashMap.newKeySet();

    /** @param accountExecutor runs the blocking database calls */
    OrphanedTriggers(
            MappingService mappings,
            Endpoints endpoints,
            Invoker invoker,
            AccountWarnings warnings,
            Executor accountExecutor) {
        this.mappings = mappings;
        this.endpoints = endpoints;
        this.invoker = invoker;
        this.warnings = warnings;
        this.executor = accountExecutor;
        this.afterGrace = CompletableFuture.delayedExecutor(GRACE.toMillis(), TimeUnit.MILLISECONDS, accountExecutor);
    }

    /** If the removal fails, the mapping's next attempt starts another. */
    @Override
    public void invoked(EventSourceMapping mapping, Outcome.Kind outcome, String reason, int messages) {
        if (!outcome.hasReachedFunction() && mapping.attached() && suspects.add(mapping.id())) {
            var unused = CompletableFuture.supplyAsync(() -> dryRun(mapping), afterGrace)
                    .thenCompose(failure -> failure)
                    .thenAcceptAsync(failure -> failure.ifPresent(why -> remove(mapping, why)), executor)
                    .whenComplete((done, failure) -> suspects.remove(mapping.id()));
        }
    }

    /** A function that is gone has the default endpoint, which must get no dry run: it might run a function. */
    private CompletableFuture<Optional<String>> dryRun(EventSourceMapping mapping) {
        return endpoints
                .find(mapping.function())
                .filter(endpoint -> mappings.find(mapping.id().toString()).isPresent())
                .map(endpoint -> invoker.dryRun(endpoint.url().toString()))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private void remove(EventSourceMapping mapping, String why) {
        if (mappings.detach(mapping.id().toString()).isPresent()) {
            warnings.add(
                    mapping.queue().account(),
                    "A trigger of queue " + mapping.queue().name() + " was removed, because its handler is gone: "
                            + why);
        }
    }
}
