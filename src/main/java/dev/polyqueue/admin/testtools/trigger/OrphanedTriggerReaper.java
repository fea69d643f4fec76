package dev.polyqueue.admin.testtools.trigger;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.api.aws.lambda.mapping.MappingService;
import dev.polyqueue.api.aws.lambda.poll.MappingObserver;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.AccountWarningLog;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/**
 * Removes an attached trigger whose listener is gone, as after its test was killed. It would otherwise keep its batch
 * from the consumers of later tests.
 */
@Component
@ConditionalOnTestTools
final class OrphanedTriggerReaper implements MappingObserver {

    private static final FailureLog failures = new FailureLog(OrphanedTriggerReaper.class);

    /** The real time between an event that has not reached the listener and the dry run that decides. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final MappingService mappings;
    private final FunctionRegistry functions;
    private final EndpointResolver endpoints;
    private final Invoker invoker;
    private final AccountWarningLog warnings;
    private final DatabaseBulkhead database;
    private final WorkerPool pool;
    private final Set<UUID> suspects = ConcurrentHashMap.newKeySet();

    OrphanedTriggerReaper(
            MappingService mappings,
            FunctionRegistry functions,
            EndpointResolver endpoints,
            Invoker invoker,
            AccountWarningLog warnings,
            DatabaseBulkhead database,
            WorkerPool testToolsPool) {
        this.mappings = mappings;
        this.functions = functions;
        this.endpoints = endpoints;
        this.invoker = invoker;
        this.warnings = warnings;
        this.database = database;
        this.pool = testToolsPool;
    }

    /** If the removal fails, the mapping's next attempt starts another. */
    @Override
    public void invoked(EventSourceMapping mapping, Outcome.Kind outcome, String reason, int messages) {
        UUID id = outcome.hasReachedFunction()
                ? null
                : functions.current().handlerId(mapping).orElse(null);
        if (id != null && suspects.add(id)) {
            failures.watch(
                    pool.run(() -> removeIfGone(mapping, id)).whenComplete((_, _) -> suspects.remove(id)),
                    "Cannot check whether a trigger's handler is gone");
        }
    }

    private void removeIfGone(EventSourceMapping mapping, UUID id) {
        Deadline.after(GRACE).await();
        // A function that is gone has the default endpoint, which must get no dry run: it might run a function.
        database.call(() -> endpoints
                        .find(mapping.function())
                        .filter(_ -> functions.current().handlerId(mapping).equals(Optional.of(id))))
                .flatMap(endpoint -> Futures.await(invoker.dryRun(endpoint.url().toString())))
                .ifPresent(why -> database.run(() -> remove(mapping, id, why)));
    }

    private void remove(EventSourceMapping mapping, UUID id, String why) {
        if (mappings.detach(id.toString()).isPresent()) {
            warnings.add(
                    mapping.queue().account(),
                    "A trigger on queue " + mapping.queue().name() + " was removed because its handler is gone: "
                            + why);
        }
    }
}
