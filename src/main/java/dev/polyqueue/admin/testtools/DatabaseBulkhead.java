package dev.polyqueue.admin.testtools;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the test tools' database calls on a few threads, while the caller waits. Each request to the test tools has a
 * thread of its own, so without this limit, parallel tests could take all connections from the APIs. A call must not
 * count messages, wait for the writer or the application, or use the bulkhead again.
 */
public final class DatabaseBulkhead {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    private final ThreadPoolExecutor threads;
    private final WorkerPool readPool;
    private final Duration requestTimeout;

    DatabaseBulkhead(ThreadPoolExecutor threads, WorkerPool readPool, Duration requestTimeout) {
        this.threads = threads;
        this.readPool = readPool;
        this.requestTimeout = requestTimeout;
    }

    /** Runs a call that manages an account, and may take as long as its transactions do. */
    public <T> T call(Supplier<T> call) {
        return Futures.await(threads.submit(call::get));
    }

    /** Like {@link #call}, without a result. */
    public void run(Runnable call) {
        Futures.await(threads.submit(call));
    }

    /** Like {@link #call}, but in the read pool, for a count that is not part of a check. */
    public <T> T count(Supplier<T> count) {
        return Futures.await(readPool.submit(count::get));
    }

    /**
     * Runs a check's query, which may use the rest of the check's time, plus the database's request timeout.
     *
     * @param wait the check's deadline
     * @throws InvalidRequestException with the status 503 if there is no result in time
     */
    public <T> T query(Deadline wait, Supplier<T> query) {
        return retry(wait, deadline -> {
            Future<T> result = threads.submit(query::get);
            try {
                return Futures.await(result, deadline, StoreUnavailableException::timedOut);
            } finally {
                if (result.cancel(false)) {
                    threads.purge();
                }
            }
        });
    }

    /** Like {@link #query}, but in the read pool, because counting a large queue would hold up all other accounts. */
    public <T> T count(Deadline wait, Supplier<T> count) {
        return await(wait, () -> readPool.submit(count::get));
    }

    /** Like {@link #query}, for work that runs elsewhere, such as on the writer. */
    public <T> T await(Deadline wait, Supplier<? extends Future<T>> start) {
        return retry(wait, deadline -> Futures.await(start.get(), deadline, StoreUnavailableException::timedOut));
    }

    /** A transaction gives up after the request timeout, when the check may still have time for another. */
    private <T> T retry(Deadline wait, Function<Deadline, T> attempt) {
        Deadline deadline = Deadline.after(requestTimeout.plusNanos(Math.max(0, wait.remainingNanos())));
        do {
            try {
                return attempt.apply(deadline);
            } catch (StoreUnavailableException _) {
                Deadline.after(RETRY_PAUSE).await();
            }
        } while (!deadline.hasPassed());
        throw InvalidRequestException.refused(
                503,
                "Unavailable",
                "The check did not complete" + FailureTexts.within(wait.length().plus(requestTimeout))
                        + ". The database is not responding, or the server is overloaded");
    }
}
