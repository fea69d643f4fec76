package dev.polyqueue.security.keys;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How much the holder of a key may use. Requests are limited by a token bucket that holds the requests of one second. */
final class Quota {

    /** The most that Bucket4j accepts: a token each nanosecond. */
    private static final int MAX_RATE = 1_000_000_000;

    private final int requestsPerSecond;
    private final long maxMessages;
    private final @Nullable Bucket requests;
    private volatile long messages;

    /**
     * @param requestsPerSecond null for any number
     * @param maxMessages the number of messages in the queues of the key from which on it may send no more; null for any number
     */
    Quota(@Nullable Integer requestsPerSecond, @Nullable Integer maxMessages) {
        this(requestsPerSecond, maxMessages, TimeMeter.SYSTEM_NANOTIME);
    }

    Quota(@Nullable Integer requestsPerSecond, @Nullable Integer maxMessages, TimeMeter time) {
        this.requests = requestsPerSecond == null ? null : bucket(Math.min(requestsPerSecond, MAX_RATE), time);
        this.requestsPerSecond = requestsPerSecond == null ? 0 : requestsPerSecond;
        this.maxMessages = maxMessages == null ? Long.MAX_VALUE : maxMessages;
    }

    private static Bucket bucket(int perSecond, TimeMeter time) {
        return Bucket.builder()
                .withCustomTimePrecision(time)
                .addLimit(limit -> limit.capacity(perSecond).refillGreedy(perSecond, Duration.ofSeconds(1)))
                .build();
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
        if (requests != null && !requests.tryConsume(1)) {
            return "may make " + requestsPerSecond + " requests a second";
        }
        return sends && messages >= maxMessages
                ? "may store " + maxMessages + " messages, and " + messages + " are in its queues"
                : null;
    }

    boolean limitsMessages() {
        return maxMessages < Long.MAX_VALUE;
    }

    /** Takes over the number of messages in the queues of the key. */
    void counted(long stored) {
        messages = stored;
    }
}
