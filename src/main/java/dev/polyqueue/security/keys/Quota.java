package dev.polyqueue.security.keys;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * How much the holder of a key may use.
 *
 * <p>Requests are limited by a token bucket that holds the requests of one second. It is kept as the time at which it will be full
 * again, so that one number tells all.
 */
final class Quota {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final int requestsPerSecond;
    private final long maxMessages;
    private final long start = System.nanoTime();
    private final AtomicLong full = new AtomicLong();
    private volatile long messages;

    /**
     * @param requestsPerSecond null for any number
     * @param maxMessages the number of messages in the queues of the key from which on it may send no more; null for any number
     */
    Quota(@Nullable Integer requestsPerSecond, @Nullable Integer maxMessages) {
        this.requestsPerSecond = requestsPerSecond == null ? 0 : requestsPerSecond;
        this.maxMessages = maxMessages == null ? Long.MAX_VALUE : maxMessages;
    }

    /** A quota that is never used up. */
    static Quota unlimited() {
        return new Quota(null, null);
    }

    /**
     * Counts a request.
     *
     * @param sends whether it sends messages
     * @return why the request exceeds the quota, or null if it does not
     */
    @Nullable
    String use(boolean sends) {
        if (requestsPerSecond > 0 && !takeToken(System.nanoTime() - start)) {
            return "may make " + requestsPerSecond + " requests a second";
        }
        return sends && messages >= maxMessages
                ? "may store " + maxMessages + " messages, and " + messages + " are in its queues"
                : null;
    }

    /** @param now nanoseconds since the quota exists */
    boolean takeToken(long now) {
        while (true) {
            long before = full.get();
            long after = Math.max(before, now) + SECOND / requestsPerSecond;
            if (after - now > SECOND) {
                return false;
            }
            if (full.compareAndSet(before, after)) {
                return true;
            }
        }
    }

    boolean limitsMessages() {
        return maxMessages < Long.MAX_VALUE;
    }

    /** Takes over the number of messages in the queues of the key. */
    void counted(long stored) {
        messages = stored;
    }
}
