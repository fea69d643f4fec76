package dev.polyqueue.engine.function;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A function that a queue file has declared, or a test has attached.
 *
 * @param attached whether it exists only for a test's handler on a queue. A reset removes it
 * @param handler a test's handler that runs in place of a declared function. A reset removes only the handler
 */
public record RemoteFunction(
        FunctionKey key,
        FunctionDefinition definition,
        boolean attached,
        @Nullable Handler handler) {

    /** @param concurrency null for the default */
    public record Handler(
            UUID id, String endpoint, @Nullable Integer concurrency) {}

    /** How the function is invoked now. A handler has no timeout of its own, because it may be in a debugger. */
    public FunctionDefinition effectiveDefinition() {
        return handler == null
                ? definition
                : new FunctionDefinition(handler.endpoint, handler.concurrency, null, false);
    }
}
