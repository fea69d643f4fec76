package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Runs a database query for a scrape with a short timeout, because the other metrics matter most when the database is
 * not responding.
 */
final class ScrapeQuery<T> {

    private static final FailureLog failures = new FailureLog(ScrapeQuery.class);

    /** Prometheus gives a scrape ten seconds by default, and a scrape has two such queries. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(4);

    /** Covers two of Prometheus's default scrape intervals. */
    private static final Duration SLOW_SPELL = Duration.ofMinutes(2);

    private final Supplier<Optional<T>> query;
    private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("scrape-query-");
    private CompletableFuture<Optional<T>> latest = CompletableFuture.completedFuture(Optional.empty());
    private volatile Optional<T> previous = Optional.empty();
    private volatile Deadline slowSpell = Deadline.after(Duration.ZERO);

    ScrapeQuery(Supplier<Optional<T>> query) {
        this.query = query;
        threads.setDaemon(true);
    }

    /**
     * Runs the query. Returns empty if it times out, or if an earlier scrape's query is still running. If a recent
     * query was late too, returns the previous result instead, or a query that is always slow would never be reported.
     */
    synchronized Optional<T> get() {
        Optional<T> fallback = slowSpell.hasPassed() ? Optional.empty() : previous;
        if (!latest.isDone()) {
            return fallback;
        }
        Deadline deadline = Deadline.after(MAX_WAIT);
        latest = CompletableFuture.supplyAsync(() -> run(deadline), threads);
        failures.watch(latest, "A query for the metrics failed"); // perhaps after the scrape has stopped waiting
        return Futures.poll(latest, deadline).orElse(fallback);
    }

    private Optional<T> run(Deadline deadline) {
        previous = query.get();
        if (deadline.hasPassed() && previous.isPresent()) {
            slowSpell = Deadline.after(SLOW_SPELL);
        }
        return previous;
    }
}
