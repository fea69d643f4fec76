package dev.polyqueue.engine.concurrent;

import dev.polyqueue.engine.StoreUnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Lets blocking code wait for a future. Never call these methods inside a transaction, or in a callback of a future:
 * callbacks run on threads that serve many requests, such as the writer's.
 */
public final class Futures {

    /** A backstop. The work behind a future has shorter timeouts of its own. */
    public static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private Futures() {}

    /** Returns the future's result, or throws the exception that it failed with. */
    public static <T> T await(Future<T> future) {
        return await(future, Deadline.after(MAX_WAIT), StoreUnavailableException::timedOut);
    }

    /** @param late creates the exception to throw at the deadline. The work behind the future goes on */
    public static <T> T await(Future<T> future, Deadline deadline, Supplier<? extends RuntimeException> late) {
        try {
            return future.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw late.get();
        } catch (InterruptedException _) {
            throw stopping();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        }
    }

    /** Returns the future's result; empty if it has none by the deadline. Fails like {@link #await(Future)}. */
    public static <T> Optional<T> poll(CompletableFuture<T> future, Deadline deadline) {
        return await(future.thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), deadline.remainingNanos(), TimeUnit.NANOSECONDS));
    }

    /** The failure of a wait that was interrupted, which only a shutdown does. Restores the interrupt. */
    public static StoreUnavailableException stopping() {
        Thread.currentThread().interrupt();
        return StoreUnavailableException.stopping();
    }
}
