package dev.polyqueue.admin.testtools;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Passes the events of some accounts to a consumer, the past ones first, until it is closed. Calls the consumer on a thread of the
 * executor, once more after each call that was preceded by new events, and never concurrently.
 */
final class EventFeed implements AutoCloseable {

    private final History history;
    private final Set<String> accounts;
    private final Executor executor;
    private final Consumer<List<MessageEvent>> consumer;
    private final Runnable end;
    /** How often the consumer has to be called. The first call is that of {@link #startUntil}. */
    private final AtomicInteger calls = new AtomicInteger(1);
    /** The number of the last event that was read. */
    private volatile long position;

    private volatile boolean over;
    private volatile boolean closed;

    /** @param after the number of the last event that the consumer does not need */
    EventFeed(
            History history,
            Set<String> accounts,
            long after,
            Executor executor,
            Consumer<List<MessageEvent>> consumer) {
        this.history = history;
        this.accounts = accounts;
        this.position = after;
        this.executor = executor;
        this.consumer = consumer;
        this.end = history.listen(accounts, this::wake);
    }

    /** Calls the consumer soon, even if there are no new events. */
    void wake() {
        if (calls.getAndIncrement() == 0) {
            executor.execute(this::run);
        }
    }

    /**
     * Calls the consumer now, after new events and when the wait is over, until there is a response.
     *
     * @return the response
     */
    <T> CompletableFuture<T> startUntil(CompletableFuture<T> response, Duration wait) {
        response.whenComplete((done, failure) -> close());
        CompletableFuture.delayedExecutor(wait.toNanos(), TimeUnit.NANOSECONDS, executor)
                .execute(() -> {
                    over = true;
                    wake();
                });
        executor.execute(this::run);
        return response;
    }

    /** Whether the wait is over. The consumer then has to respond. */
    boolean isOver() {
        return over;
    }

    private void run() {
        int seen;
        do {
            seen = calls.get();
            List<MessageEvent> events = history.after(position, accounts);
            if (!events.isEmpty()) {
                position = events.get(events.size() - 1).number();
            }
            if (!closed) {
                consumer.accept(events);
            }
        } while (calls.addAndGet(-seen) > 0);
    }

    @Override
    public void close() {
        closed = true;
        end.run();
    }
}
