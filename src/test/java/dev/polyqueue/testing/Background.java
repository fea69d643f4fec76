package dev.polyqueue.testing;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs calls that block, each in its own thread. On Java's common pool, they would wait for other tests' long polls.
 */
public final class Background {

    private Background() {}

    public static <T> CompletableFuture<T> call(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> {
            Thread thread = new Thread(task, "background-call");
            thread.setDaemon(true);
            thread.start();
        });
    }

    public static CompletableFuture<Void> run(Runnable task) {
        return call(() -> {
            task.run();
            return null;
        });
    }

    /** Waits for the result as long as for any other condition. */
    public static <T> T result(String what, CompletableFuture<T> future) {
        await(what).pollInterval(Duration.ofMillis(10)).until(future::isDone);
        return future.join();
    }
}
