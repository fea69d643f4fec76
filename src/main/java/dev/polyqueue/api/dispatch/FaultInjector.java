package dev.polyqueue.api.dispatch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Lets actions of the APIs fail, so that a test sees how its clients react. There is such a bean only with the test tools. */
public interface FaultInjector {

    /**
     * Runs an action, or lets it fail with an error of its API or with {@link ConnectionDroppedException}.
     *
     * @param worker runs the action if it has to wait
     * @param action starts the action. Exceptions are thrown on, or fail the future
     */
    <R> CompletableFuture<? extends R> run(
            ApiCall call, Executor worker, Supplier<CompletableFuture<? extends R>> action);
}
