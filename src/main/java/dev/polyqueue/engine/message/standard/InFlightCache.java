package dev.polyqueue.engine.message.standard;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.time.Pacing;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Bounds the cost of counting the messages in flight. Normally every claim on a fair queue counts them. For a busy
 * queue, a count is reused for twenty times as long as it took. Meanwhile only this server's claims update it, so a
 * group may turn noisy or quiet that much later.
 */
final class InFlightCache {

    /**
     * A queue is busy if more messages than this are in flight or were claimed. Claimed ones count because their index
     * entries outlive their deletion.
     */
    static final int BUSY_MESSAGES = 1_000;

    static final Pacing COUNT_PACING = Pacing.times(20);
    static final long MAX_AGE_MILLIS = 5_000;

    private static final int MAX_QUEUES = 1_000;

    /**
     * @param counted the total when it was counted, before claims added to it
     * @param claimedBefore the number of messages that this server had claimed before the count
     * @param countedAt epoch milliseconds by the account's clock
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

    /**
     * Returns the counts, to which the caller adds what it claims. They need no lock, because a consumer group runs one
     * claim at a time.
     */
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
                consumerGroupId, new Entry(counts, counts.total(), claimed, now, COUNT_PACING.nextRunAt(start, end)));
        return counts;
    }
}
