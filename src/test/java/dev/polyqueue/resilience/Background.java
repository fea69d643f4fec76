package dev.polyqueue.resilience;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs calls that block, each in a thread of its own. */
final class Background {

    private Background() {}

    static <T> CompletableFuture<T> call(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> {
            Thread thread = new Thread(task, "background-call");
            thread.setDaemon(true);
            thread.start();
        });
    }

    static CompletableFuture<?> run(Runnable task) {
        return call(() -> {
            task.run();
            return true;
        });
    }

    /** Waits for the result as long as for any other condition. */
    static <T> T result(String what, CompletableFuture<T> future) {
        await(what).pollInterval(Duration.ofMillis(10)).until(future::isDone);
        return future.join();
    }
}
