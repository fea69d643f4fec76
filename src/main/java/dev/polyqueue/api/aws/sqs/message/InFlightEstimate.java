package dev.polyqueue.api.aws.sqs.message;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates a queue's in-flight count: the last count plus this server's deliveries since then. Deletions are ignored,
 * so only deliveries by other servers can make the estimate too low. To notice those, a new count is due halfway to the
 * limit, and after 10,000 deliveries at the latest.
 */
final class InFlightEstimate {

    /**
     * Deliveries before the first count. A new queue has no messages in flight, and an existing one may exceed the
     * limit by this small number.
     */
    private static final long MAX_BEFORE_FIRST_COUNT = 1_000;

    private static final long MAX_BETWEEN_COUNTS = 10_000;

    private final long limit;
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicBoolean counting = new AtomicBoolean();
    private volatile long backoffUntilNanos = System.nanoTime();
    private volatile long counted;
    private volatile long deliveriesUntilCount;

    /** @param limit at least 1 */
    InFlightEstimate(long limit) {
        this.limit = limit;
        this.deliveriesUntilCount = Math.min(MAX_BEFORE_FIRST_COUNT, half(limit));
    }

    /** Whether a new count is due. */
    boolean isDue() {
        return delivered.get() >= deliveriesUntilCount;
    }

    /** Whether receives must wait for a count that is due. */
    boolean isNearLimit() {
        return room() <= MAX_BETWEEN_COUNTS;
    }

    /** How many more messages may be in flight. Zero or negative if the limit is reached. */
    long room() {
        return limit - counted - delivered.get();
    }

    /** The result of the last count. */
    long counted() {
        return counted;
    }

    /** Returns false if another count is running in the background. */
    boolean tryStartCounting() {
        return counting.compareAndSet(false, true);
    }

    void stopCounting() {
        counting.set(false);
    }

    /** @param nanos a value of {@link System#nanoTime} */
    void backOffUntil(long nanos) {
        backoffUntilNanos = nanos;
    }

    long backoffMillis() {
        return TimeUnit.NANOSECONDS.toMillis(backoffUntilNanos - System.nanoTime());
    }

    void add(int deliveries) {
        delivered.addAndGet(deliveries);
    }

    /** Starts over from a new count and returns the remaining room. */
    long restart(long inFlight) {
        long room = limit - inFlight;
        counted = inFlight;
        delivered.set(0);
        deliveriesUntilCount = Math.min(MAX_BETWEEN_COUNTS, half(room));
        return room;
    }

    private static long half(long room) {
        return room > 1 ? room / 2 : Math.max(room, 0);
    }
}
