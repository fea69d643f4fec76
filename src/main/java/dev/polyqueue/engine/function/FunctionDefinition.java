package dev.polyqueue.engine.function;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where and how a function is invoked, as it was declared. Null stands for the API's default.
 *
 * @param endpoint a URL
 * @param concurrency how many invocations the endpoint takes at a time
 * @param timeout how long an invocation may take
 * @param allowEmptyAnswer whether an empty answer is a success from any endpoint
 */
public record FunctionDefinition(
        @Nullable String endpoint,
        @Nullable Integer concurrency,
        @Nullable Duration timeout,
        boolean allowEmptyAnswer) {

    /** The definition of a function that nobody has declared. */
    public static final FunctionDefinition DEFAULT = new FunctionDefinition(null, null, null, false);
}
