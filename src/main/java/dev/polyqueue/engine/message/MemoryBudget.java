package dev.polyqueue.engine.message;

import dev.polyqueue.engine.OverloadedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Bounds the bytes of messages that the server holds at once: in requests, in batches that wait for the database, in
 * responses that clients have not read yet, and in background work such as pushes and redrives.
 *
 * <p>A large request is admitted only while it fits into half of the budget. Admitted messages and large responses may
 * fill seven eighths. So senders cannot starve consumers, and there is always room for small messages.
 */
public final class MemoryBudget {

    /** The smallest budget with which the largest message can be sent and received. */
    public static final long MIN_BYTES = 8L << 20;

    /** How much larger a message can get in JSON or XML, where {@code "} becomes {@code &quot;}. */
    public static final int MAX_EXPANSION = 6;

    /** Anything above this size counts as large. */
    public static final long SMALL_BYTES = 64 << 10;

    private final long limit;
    private final AtomicLong used = new AtomicLong();

    /** @param limit in bytes, at least {@link #MIN_BYTES} */
    public MemoryBudget(long limit) {
        this.limit = limit;
    }

    /** An upper bound on a text's size in JSON or XML. */
    public static long escapedBytes(byte[] utf8) {
        long escaped = 0;
        for (byte c : utf8) {
            if (c >= 0 && c < ' ' || c == '"' || c == '&' || c == '<' || c == '>' || c == '\\') {
                escaped++;
            }
        }
        return utf8.length + escaped * (MAX_EXPANSION - 1);
    }

    /**
     * Reserves memory for the body of a request. Empty if there is not enough: the request must then be throttled. A
     * body that would never fit counts as three eighths of the budget, so that one such request is served at a time.
     */
    public Optional<Reservation> tryReserveForRequest(long bytes) {
        return tryReserveForRequest(bytes, 0);
    }

    /** Like {@link #tryReserveForRequest(long)}, for a request that already holds some bytes. Their sum counts. */
    public Optional<Reservation> tryReserveForRequest(long bytes, long held) {
        long total = Math.min(held + bytes, maxPerRequest());
        return total <= held ? Optional.of(new Reservation(0)) : tryReserve(total - held, maxFor(total, limit / 2));
    }

    /** The most bytes that one request should hold. An idle server can always reserve this much. */
    public long maxPerRequest() {
        return limit / 8 * 3;
    }

    /** The most bytes of stored messages that one kind of background work may read at a time. */
    public long maxForBackground() {
        return limit / 4;
    }

    /**
     * Runs a call that stores messages while their memory is reserved. Fails with {@link OverloadedException} if there
     * is not enough.
     */
    public <T> CompletableFuture<T> whileReserved(long bytes, Supplier<CompletableFuture<T>> call) {
        return tryReserve(bytes)
                .map(reserved -> call.get().whenComplete((_, _) -> reserved.close()))
                .orElseGet(() -> CompletableFuture.failedFuture(new OverloadedException()));
    }

    /**
     * Reserves memory for messages that wait to be stored. Empty if there is not enough: the request must then be
     * throttled.
     */
    public Optional<Reservation> tryReserve(long bytes) {
        return tryReserve(bytes, maxFor(bytes, largeLimit()));
    }

    private long maxFor(long bytes, long limitIfLarge) {
        return bytes <= SMALL_BYTES ? limit : limitIfLarge;
    }

    private Optional<Reservation> tryReserve(long bytes, long max) {
        long before = used.getAndUpdate(now -> now + bytes <= max ? now + bytes : now);
        return before + bytes <= max ? Optional.of(new Reservation(bytes)) : Optional.empty();
    }

    /** Reserves the {@link #readable()} bytes for a claim. The reservation is empty if the budget is used up. */
    public Reservation reserveForClaims() {
        return new Reservation(readable(used.getAndUpdate(now -> now + readable(now))));
    }

    /** The bytes of messages that can be read for a response now, even if every character must be escaped. */
    public long readable() {
        return readable(used.get());
    }

    /**
     * The size of the largest stored message, with its attributes, that this server reads. Every valid message is
     * smaller. A larger one is left for a server with a larger budget, because a claim would wait forever for the
     * memory. The limit assumes that a sixteenth of the budget is in use, since it is seldom entirely free.
     */
    public long maxMessageBytes() {
        return readable(limit / 16);
    }

    private long readable(long inUse) {
        long large = (largeLimit() - inUse) / MAX_EXPANSION;
        long small = Math.min(SMALL_BYTES, limit - inUse);
        return Math.max(0, Math.max(large, small));
    }

    private long largeLimit() {
        return limit / 8 * 7;
    }

    /** Records messages that are already in memory, such as those of a response, even if they exceed the limit. */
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

        /** The reserved bytes; 0 once it is closed. */
        public long bytes() {
            return bytes.get();
        }

        @Override
        public void close() {
            used.addAndGet(-bytes.getAndSet(0));
        }
    }
}
