package dev.polyqueue.platform.dispatch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Injects faults into API calls, so that a test sees how its clients react. The bean exists only with the test tools.
 */
public interface FaultInjector {

    /**
     * Runs an action, or makes it fail with an error of its API or with {@link ConnectionDroppedException}.
     *
     * @param worker runs the action if it has to wait
     * @param action starts the action. Its exceptions propagate, or fail the future
     */
    <R> CompletableFuture<? extends R> run(
            ApiCall call, Executor worker, Supplier<CompletableFuture<? extends R>> action);
}
