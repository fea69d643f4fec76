package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.transaction.FailureLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Runs a database query for a scrape with a short timeout, because the other metrics matter most when the database is
 * not responding.
 */
final class ScrapeQuery<T> {

    private static final FailureLog failures = new FailureLog(ScrapeQuery.class);

    /** Prometheus gives a scrape ten seconds by default, and a scrape has two such queries. */
    private static final long MAX_WAIT_SECONDS = 4;

    private final Supplier<Optional<T>> query;
    private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("scrape-query-");
    private CompletableFuture<Optional<T>> latest = CompletableFuture.completedFuture(Optional.empty());

    ScrapeQuery(Supplier<Optional<T>> query) {
        this.query = query;
        threads.setDaemon(true);
    }

    /** Runs the query. Returns empty if it times out, or if an earlier scrape's query is still running. */
    synchronized Optional<T> get() {
        if (!latest.isDone()) {
            return Optional.empty();
        }
        latest = CompletableFuture.supplyAsync(query, threads);
        failures.watch(latest, "A query for the metrics failed"); // perhaps after the scrape has stopped waiting
        return latest.copy()
                .completeOnTimeout(Optional.empty(), MAX_WAIT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
