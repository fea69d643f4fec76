package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Runs a database query for a scrape with a short timeout, because the other metrics matter most when the database is
 * not responding.
 */
final class ScrapeQuery<T> {

    private static final FailureLog failures = new FailureLog(ScrapeQuery.class);

    /** How long Prometheus waits for a scrape by default. */
    static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(10);

    /** A scrape has two such queries, which must both fit into {@link #SCRAPE_TIMEOUT}. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(4);

    /** Covers two of Prometheus's default scrape intervals. */
    private static final Duration SLOW_SPELL = Duration.ofMinutes(2);

    private record Run<T>(CompletableFuture<Optional<T>> result, Deadline deadline, Deadline expiry) {}

    private final Supplier<Optional<T>> query;
    private final Duration maxAge;
    private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("scrape-query-");
    private @Nullable Run<T> latest;
    private volatile Optional<T> previous = Optional.empty();
    private volatile Deadline slowSpell = Deadline.after(Duration.ZERO);

    /** @param maxAge for how long after its start a query is reused, even if it has failed */
    ScrapeQuery(Supplier<Optional<T>> query, Duration maxAge) {
        this.query = query;
        this.maxAge = maxAge;
        threads.setDaemon(true);
    }

    /**
     * Runs the query, or joins a running or recent one and shares its deadline. Returns empty if it times out. If a
     * recent query was late too, returns the previous result instead, or a query that is always slow would never be
     * reported.
     */
    Optional<T> get() {
        Optional<T> fallback = slowSpell.hasPassed() ? Optional.empty() : previous;
        Run<T> run = currentRun();
        return Futures.poll(run.result, run.deadline).orElse(fallback);
    }

    private synchronized Run<T> currentRun() {
        if (latest == null || latest.result.isDone() && latest.expiry.hasPassed()) {
            Deadline deadline = Deadline.after(MAX_WAIT);
            latest = new Run<>(
                    CompletableFuture.supplyAsync(() -> run(deadline), threads), deadline, Deadline.after(maxAge));
            failures.watch(latest.result, "A query for the metrics failed"); // perhaps after the scrape has ended
        }
        return latest;
    }

    private Optional<T> run(Deadline deadline) {
        previous = query.get();
        if (deadline.hasPassed() && previous.isPresent()) {
            slowSpell = Deadline.after(SLOW_SPELL);
        }
        return previous;
    }
}
