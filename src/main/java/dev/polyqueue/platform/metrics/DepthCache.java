package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.message.search.QueueDepths;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.message.search.QueueDepths.Move;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Caches the message counts of all queues. A recount happens when the counts are older than the caller allows, but
 * is {@linkplain Pacing paced} so that counting normally takes at most 1 % of the time. Concurrent callers share one
 * count.
 */
@Component
public final class DepthCache {

    private static final FailureLog failures = new FailureLog(DepthCache.class);
    private static final Pacing COUNT_PACING = Pacing.times(100);

    /**
     * @param number a sequence number that increases with every count
     * @param at the time of the count on the engine's clock, in epoch milliseconds
     */
    public record Snapshot(long number, long at, List<Depth> depths, List<Move> moves) {}

    private final QueueDepths source;
    private final Clock clock;
    private @Nullable Snapshot latest;
    private long countedAt;
    private long cost;
    private long number;

    DepthCache(QueueDepths source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    /**
     * Returns the counts, or empty if the database is unavailable.
     *
     * @param maxAge the maximum age of the counts; exceeded if counting is slow
     */
    public synchronized Optional<Snapshot> snapshot(Duration maxAge) {
        long start = System.nanoTime();
        if (number == 0 || start - countedAt >= Math.max(maxAge.toNanos(), COUNT_PACING.pauseNanos(cost))) {
            latest = count();
            countedAt = System.nanoTime();
            cost = latest == null ? 0 : countedAt - start; // a slow failure must not delay the next count
        }
        return Optional.ofNullable(latest);
    }

    private @Nullable Snapshot count() {
        number++;
        try {
            long now = clock.now();
            return new Snapshot(number, now, source.depths(), source.moves());
        } catch (RuntimeException failure) {
            failures.log(failure, "Cannot count the messages in the queues");
            return null;
        }
    }
}
