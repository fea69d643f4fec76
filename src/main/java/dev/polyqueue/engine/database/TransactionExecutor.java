package dev.polyqueue.engine.database;

import dev.polyqueue.engine.EngineException.Overloaded;
import dev.polyqueue.engine.EngineException.StoreUnavailable;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.transaction.support.TransactionOperations;

/** Runs transactions in the background, each by itself, for callers that must not block. */
public final class TransactionExecutor implements AutoCloseable {

    private static final int MAX_WAITING = 10_000;

    private final TransactionOperations transactions;
    private final TransactionRetry retry;
    private final long timeoutNanos;
    private final ThreadPoolExecutor threads;
    private volatile boolean closed;

    /** @param name for its threads */
    public TransactionExecutor(
            String name, int threadCount, TransactionOperations transactions, DatabaseTimeouts timeouts) {
        this.transactions = transactions;
        this.retry = new TransactionRetry(timeouts);
        this.timeoutNanos = timeouts.request().toNanos();
        CustomizableThreadFactory factory = new CustomizableThreadFactory(name + "-");
        factory.setDaemon(true);
        this.threads = new ThreadPoolExecutor(
                threadCount, threadCount, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_WAITING), factory);
    }

    /**
     * Runs statements in one transaction. The future completes after the commit. It fails with {@link Overloaded} if too many
     * transactions wait, and with {@link StoreUnavailable} if the database does not get to this one in time.
     */
    public <T> CompletableFuture<T> submit(Supplier<T> statements) {
        long deadline = System.nanoTime() + timeoutNanos;
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            threads.execute(() -> {
                try {
                    result.complete(run(statements, deadline));
                } catch (RuntimeException failure) {
                    result.completeExceptionally(failure);
                }
            });
        } catch (RejectedExecutionException full) {
            result.completeExceptionally(closed ? StoreUnavailable.stopping() : new Overloaded());
        }
        return result;
    }

    private <T> T run(Supplier<T> statements, long deadline) {
        if (closed) {
            throw StoreUnavailable.stopping();
        }
        if (System.nanoTime() - deadline > 0) {
            throw StoreUnavailable.timedOut();
        }
        return retry.call(() -> Objects.requireNonNull(transactions.execute(status -> statements.get())));
    }

    /** Fails the transactions that have not begun. */
    @Override
    public void close() {
        closed = true;
        threads.shutdownNow().forEach(Runnable::run);
    }
}
