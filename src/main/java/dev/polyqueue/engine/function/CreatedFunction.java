package dev.polyqueue.engine.function;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A function that a client has created. It is only remembered: a {@link RemoteFunction} of the same name, or the
 * server's default, says how it is invoked.
 *
 * @param timeout null if the client gave none
 */
public record CreatedFunction(FunctionKey key, @Nullable Duration timeout) {}
