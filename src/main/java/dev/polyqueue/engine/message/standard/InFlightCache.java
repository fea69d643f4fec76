package dev.polyqueue.engine.message.standard;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Bounds the cost of counting the messages in flight. Every claim counts them, unless the queue is busy: then a count is used again for
 * twenty times as long as it took. Meanwhile it includes the claims of this node, but neither deletions nor the claims of others, so a
 * group may turn noisy or quiet that much later.
 */
final class InFlightCache {

    /** A queue is busy with more messages in flight, or after more were claimed, because deleted ones stay in the index for a while. */
    static final int BUSY_MESSAGES = 1_000;

    static final int REUSE_FACTOR = 20;
    static final long MAX_AGE_MILLIS = 5_000;

    private static final int MAX_QUEUES = 1_000;

    /**
     * @param counted the total before claims added to it
     * @param claimedBefore how many this node has claimed before the count
     * @param countedAt epoch milliseconds by the clock of the account
     */
    private record Entry(InFlightCounts counts, long counted, long claimedBefore, long countedAt, long dueNanos) {

        long claimed() {
            return claimedBefore + counts.total() - counted;
        }
    }

    private final LongSupplier nanoTime;
    private final Cache<Integer, Entry> entries = Caffeine.newBuilder()
            .maximumSize(MAX_QUEUES)
            .expireAfterAccess(Duration.ofMinutes(1))
            .executor(Runnable::run)
            .build();

    InFlightCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The counts, to which the caller adds what it claims. A consumer group has one claim at a time, so they need no lock. */
    InFlightCounts get(int consumerGroupId, long now, Supplier<InFlightCounts> count) {
        Entry last = entries.getIfPresent(consumerGroupId);
        long start = nanoTime.getAsLong();
        if (last != null
                && Math.max(last.counted, last.claimed()) > BUSY_MESSAGES
                && start - last.dueNanos < 0
                && Math.abs(now - last.countedAt) < MAX_AGE_MILLIS) {
            return last.counts;
        }
        InFlightCounts counts = count.get();
        long end = nanoTime.getAsLong();
        long claimed = last == null ? 0 : last.claimed();
        entries.put(
                consumerGroupId, new Entry(counts, counts.total(), claimed, now, end + REUSE_FACTOR * (end - start)));
        return counts;
    }
}
