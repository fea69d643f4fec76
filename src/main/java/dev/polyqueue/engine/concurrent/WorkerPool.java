package dev.polyqueue.engine.concurrent;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.StoreUnavailableException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Runs blocking calls on a bounded number of threads, for callers that must not block. */
public final class WorkerPool implements AutoCloseable {

    private static final int MAX_WAITING = 10_000;
    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor threads;
    private final Duration maxWait;
    /** The shared calls that have not begun. */
    private final Map<Object, CompletableFuture<?>> shared = new ConcurrentHashMap<>();

    private volatile boolean closed;

    private WorkerPool(String name, int kept, int max, BlockingQueue<Runnable> waiting, Duration maxWait) {
        CustomizableThreadFactory factory = new CustomizableThreadFactory(name + "-");
        factory.setDaemon(true);
        this.maxWait = maxWait;
        this.threads = new ThreadPoolExecutor(kept, max, IDLE_SECONDS, TimeUnit.SECONDS, waiting, task -> {
            Thread thread = factory.newThread(task);
            thread.setContextClassLoader(WorkerPool.class.getClassLoader()); // or Tomcat reports a leak when it stops
            return thread;
        });
    }

    /**
     * A pool for calls that work, and take turns.
     *
     * @param maxWait how long a call may wait for a thread
     */
    public static WorkerPool fixed(String name, int threads, Duration maxWait) {
        return new WorkerPool(name, threads, threads, new LinkedBlockingQueue<>(MAX_WAITING), maxWait);
    }

    /** A pool for calls that mostly wait. Each starts at once or is refused, so none waits for another. */
    public static WorkerPool threadPerCall(String name, int maxThreads) {
        return new WorkerPool(name, 0, maxThreads, new SynchronousQueue<>(), Futures.MAX_WAIT);
    }

    /** The number of calls that can run at once. */
    public int threads() {
        return threads.getMaximumPoolSize();
    }

    /**
     * Runs a call. The future fails with {@link OverloadedException} if the pool is full, and with
     * {@link StoreUnavailableException} if the call does not begin in time.
     */
    public <T> CompletableFuture<T> submit(Callable<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        start(call, result);
        return result;
    }

    /** Like {@link #submit}, without a result. */
    public CompletableFuture<?> run(Runnable call) {
        return submit(Executors.callable(call));
    }

    /**
     * Like {@link #submit}, but joins a call with the same key that is still waiting for a thread. It never joins a
     * running call, which could miss a change that the caller has just made.
     *
     * @param key equal only for calls that do the same
     */
    @SuppressWarnings("unchecked")
    public <T> CompletableFuture<T> submitShared(Object key, Callable<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<?> waiting = shared.putIfAbsent(key, result);
        if (waiting != null) {
            return (CompletableFuture<T>) waiting.copy();
        }
        start(
                () -> {
                    shared.remove(key, result);
                    return call.call();
                },
                result);
        return result.whenComplete((_, _) -> shared.remove(key, result)); // it may never have begun
    }

    private <T> void start(Callable<T> call, CompletableFuture<T> result) {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        begun.orTimeout(maxWait.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionally(_ -> result.completeExceptionally(StoreUnavailableException.timedOut()));
        try {
            threads.execute(() -> {
                if (begun.complete(true)) {
                    complete(result, call);
                }
            });
        } catch (RejectedExecutionException _) {
            begun.complete(false);
            result.completeExceptionally(closed ? StoreUnavailableException.stopping() : new OverloadedException());
        }
    }

    private <T> void complete(CompletableFuture<T> result, Callable<T> call) {
        try {
            if (closed) {
                throw StoreUnavailableException.stopping();
            }
            result.complete(call.call());
        } catch (OutOfMemoryError fatal) {
            result.completeExceptionally(fatal);
            throw fatal; // ends the process
        } catch (Exception | Error failure) {
            result.completeExceptionally(failure);
        }
    }

    /** Interrupts the running calls, and fails those that have not begun. */
    @Override
    public void close() {
        closed = true;
        threads.shutdownNow().forEach(Runnable::run);
    }
}
