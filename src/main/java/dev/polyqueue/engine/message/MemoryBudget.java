package dev.polyqueue.engine.message;

import dev.polyqueue.engine.EngineException.Overloaded;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Bounds the bytes of messages that the server holds at once: in requests, in batches that wait for the database, and in responses
 * that clients have not read yet.
 *
 * <p>Large requests may fill half of the budget and large responses three quarters. So senders cannot starve consumers, and
 * neither can stop small messages.
 */
public final class MemoryBudget {

    /** The smallest budget with which the largest message can be sent and received. */
    public static final long MIN_BYTES = 8L << 20;

    private static final long SMALL_BYTES = 64 << 10;

    private final long limit;
    private final AtomicLong used = new AtomicLong();

    /** @param limit in bytes, at least {@link #MIN_BYTES} */
    public MemoryBudget(long limit) {
        this.limit = limit;
    }

    /** Reserves memory for incoming messages. Empty if there is not enough: the request must then be throttled. */
    public Optional<Reservation> tryReserve(long bytes) {
        if (used.addAndGet(bytes) > (bytes <= SMALL_BYTES ? limit : limit / 2)) {
            used.addAndGet(-bytes);
            return Optional.empty();
        }
        return Optional.of(new Reservation(bytes));
    }

    /** Runs a call that stores messages while their memory is reserved. Fails with {@link Overloaded} if there is not enough. */
    public <T> CompletableFuture<T> whileReserved(long bytes, Supplier<CompletableFuture<T>> call) {
        return tryReserve(bytes)
                .map(reserved -> call.get().whenComplete((result, failure) -> reserved.close()))
                .orElseGet(() -> CompletableFuture.failedFuture(new Overloaded()));
    }

    /** Reserves what one claim may read: up to a quarter of the budget, and nothing if it is used up. */
    public Reservation reserveForClaims() {
        while (true) {
            long before = used.get();
            long large = Math.min(limit / 4, limit / 4 * 3 - before);
            long small = Math.min(SMALL_BYTES, limit - before);
            long bytes = Math.max(0, Math.max(large, small));
            if (used.compareAndSet(before, before + bytes)) {
                return new Reservation(bytes);
            }
        }
    }

    /** Accounts for messages that are in memory already, such as those of a response, even beyond the limit. */
    public Reservation reserve(long bytes) {
        used.addAndGet(bytes);
        return new Reservation(bytes);
    }

    /** The size of the budget in bytes. */
    public long limit() {
        return limit;
    }

    /** The bytes that are reserved now. */
    public long used() {
        return used.get();
    }

    /** A part of the budget. Closing it again has no effect. */
    public final class Reservation implements AutoCloseable {

        private final AtomicLong bytes;

        private Reservation(long bytes) {
            this.bytes = new AtomicLong(bytes);
        }

        /** Its size; 0 once it is closed. */
        public long bytes() {
            return bytes.get();
        }

        @Override
        public void close() {
            used.addAndGet(-bytes.getAndSet(0));
        }
    }
}
