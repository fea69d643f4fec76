package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.StoreUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Runs individual transactions on a bounded thread pool, for callers that must not block. */
public final class TransactionExecutor implements AutoCloseable {

    private static final int MAX_WAITING = 10_000;

    private final Transactions transactions;
    private final long timeoutNanos;
    private final ThreadPoolExecutor threads;
    private volatile boolean closed;

    /** @param name for its threads */
    public TransactionExecutor(String name, int threadCount, Transactions transactions, DatabaseTimeouts timeouts) {
        this.transactions = transactions;

        this.timeoutNanos = timeouts.request().toNanos();
        CustomizableThreadFactory factory = new CustomizableThreadFactory(name + "-");
        factory.setDaemon(true);
        this.threads = new ThreadPoolExecutor(
                threadCount, threadCount, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_WAITING), factory);
    }

    /**
     * Runs statements in one transaction. The future completes after the commit. It fails with
     * {@link OverloadedException} if too many transactions wait, and with {@link StoreUnavailableException} if this one
     * does not begin within the request timeout.
     */
    public <T> CompletableFuture<T> submit(Supplier<T> statements) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        begun.orTimeout(timeoutNanos, TimeUnit.NANOSECONDS)
                .exceptionally(late -> result.completeExceptionally(StoreUnavailableException.timedOut()));
        try {
            threads.execute(() -> {
                if (begun.complete(true)) {
                    run(statements, result);
                }
            });
        } catch (RejectedExecutionException full) {
            begun.complete(false);
            result.completeExceptionally(closed ? StoreUnavailableException.stopping() : new OverloadedException());
        }
        return result;
    }

    private <T> void run(Supplier<T> statements, CompletableFuture<T> result) {
        try {
            if (closed) {
                throw StoreUnavailableException.stopping();
            }
            result.complete(transactions.call(statements));
        } catch (RuntimeException failure) {
            result.completeExceptionally(failure);
        }
    }

    /** Fails the transactions that have not begun. */
    @Override
    public void close() {
        closed = true;
        threads.shutdownNow().forEach(Runnable::run);
    }
}
