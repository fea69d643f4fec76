package dev.polyqueue.admin.testtools.trigger;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.lambda.mapping.MappingService;
import dev.polyqueue.api.aws.lambda.poll.PollerSupervisor;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.push.HttpAddress;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Attaches and removes the mappings whose function is a handler in a test. */
@Component
@ConditionalOnTestTools
public final class AttachedTriggerRegistry {

    private final MappingService mappings;
    private final Invoker invoker;
    private final PollerSupervisor pollers;
    private final DatabaseBulkhead database;

    AttachedTriggerRegistry(
            MappingService mappings, Invoker invoker, PollerSupervisor pollers, DatabaseBulkhead database) {
        this.mappings = mappings;
        this.invoker = invoker;
        this.pollers = pollers;
        this.database = database;
    }

    /**
     * Maps a queue to a handler, once its endpoint has answered a dry run. Fails with {@link InvalidRequestException}
     * if it has not, and with Lambda's error for an invalid member.
     */
    public EventSourceMapping attach(QueueKey queue, TriggerRequest request) {
        checkReachable(request.endpoint());
        return database.call(
                () -> mappings.attach(queue, request.endpoint(), request.concurrency(), request.members()));
    }

    /** Like {@link #attach(QueueKey, TriggerRequest)}, for all triggers and subscriptions of a declared function. */
    public UUID attach(FunctionKey function, TriggerRequest request) {
        if (request.hasMembers()) {
            throw new InvalidRequestException("The function " + function.name()
                    + " takes its batch size, window, filters and partial failures from its template or queue file."
                    + " To set them in the test, attach the handler to a queue instead (by ARN if they share a name)");
        }
        checkReachable(request.endpoint());
        return database.call(() -> mappings.attach(function, request.endpoint(), request.concurrency()));
    }

    private void checkReachable(String endpoint) {
        if (!EndpointResolver.isValid(endpoint) || !endpoint.endsWith(EndpointResolver.INVOCATIONS)) {
            throw new InvalidRequestException("endpoint must be an HTTP or HTTPS URL with a path that ends in "
                    + EndpointResolver.INVOCATIONS + " and no query string");
        }
        Futures.await(invoker.dryRun(endpoint)).ifPresent(reason -> {
            throw notReached(endpoint, reason);
        });
    }

    private static InvalidRequestException notReached(String endpoint, String reason) {
        return InvalidRequestException.refused(
                409,
                "HandlerNotReached",
                "The server cannot reach the handler. A server in a container or on another machine"
                        + " cannot call a handler inside the test, so run the server from its jar on this machine."
                        + " The dry run against " + HttpAddress.withoutPassword(endpoint) + " failed: " + reason);
    }

    /** Removes a trigger, and returns when it holds no message but those of running invocations. Ignores other IDs. */
    public void detach(String id) {
        database.call(() -> mappings.detach(id))
                .ifPresent(detached -> Futures.await(pollers.awaitStopped(detached.account())));
    }
}
