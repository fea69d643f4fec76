package dev.polyqueue.engine.message.store;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Remembers where the next claim starts to read an index range. Every claim leaves dead index entries at the start of
 * the range, which PostgreSQL cannot remove while an old transaction is open. Starting at the watermark skips them.
 *
 * <p>A claim starts earlier if this server has since committed rows before the watermark. Once a second, or up to every
 * ten seconds if that is expensive, it starts at the beginning. That finds rows that were locked, or that other servers
 * committed late.
 */
@Component
public class WatermarkCache {

    private static final long LATE_MILLIS = 200;
    private static final Pacing FULL_SCAN_PACING =
            Pacing.times(50).atLeast(Duration.ofSeconds(1)).atMost(Duration.ofSeconds(10));
    private static final int MAX_RANGES = 100_000;

    private record Range(String account, int consumerGroupId, int bucket, List<?> subset, int maxReceives) {}

    private record Mark(long visibleAt, long id, long fullScanDue) {

        Mark notAfter(long time) {
            return visibleAt < time ? this : new Mark(time, 0, fullScanDue);
        }
    }

    private final Map<Range, Mark> marks = Caffeine.newBuilder()
            .maximumSize(MAX_RANGES)
            .executor(Runnable::run)
            .<Range, Mark>build()
            .asMap();

    /** Forgets the marks of an account whose clock is moved. */
    WatermarkCache(ClockRegistry clocks) {
        clocks.onChange(changed -> marks.keySet().removeIf(range -> changed.test(range.account)));
    }

    @EventListener(DatabaseReplacedEvent.class)
    void clear() {
        marks.clear();
    }

    /** Begins a claim's scan of a bucket, at its watermark. */
    public Scan begin(ClaimRequest request, int bucket) {
        return begin(request, bucket, List.of());
    }

    /**
     * Begins a claim's scan for some of a bucket's rows, such as those of one channel.
     *
     * @param subset identifies these rows; equal lists share a watermark
     */
    public Scan begin(ClaimRequest request, int bucket, List<?> subset) {
        Range range = new Range(
                request.queue().account(), request.consumerGroup().id(), bucket, subset, request.maxReceives());
        // Stored in the mark, because the claim may find enough messages before it reaches this range.
        Mark mark = marks.computeIfPresent(range, (_, known) -> known.notAfter(request.visibleSince()));
        return new Scan(bucket, range, mark == null || System.nanoTime() - mark.fullScanDue >= 0 ? null : mark);
    }

    /** Begins a scan without a watermark, for a bucket in which rows can appear at any position. */
    public Scan fromBeginning(int bucket) {
        return new Scan(bucket, null, null);
    }

    /** One claim's scan of one bucket. */
    public final class Scan {

        private final int bucket;
        private final @Nullable Range range;
        private final long startedAt = System.nanoTime();

        /** Null if the scan starts at the beginning. */
        private final @Nullable Mark start;

        private Scan(int bucket, @Nullable Range range, @Nullable Mark start) {
            this.bucket = bucket;
            this.range = range;
            this.start = start;
        }

        public int bucket() {
            return bucket;
        }

        /** Together with {@link #startId}, the first key to read. */
        public long startVisibleAt() {
            return start == null ? 0 : start.visibleAt;
        }

        public long startId() {
            return start == null ? 0 : start.id;
        }

        /**
         * Records the first key that the claim has found. The next claim starts there, and so misses nothing if this
         * one is rolled back.
         */
        public void found(long visibleAt, long id, long now) {
            if (range == null) {
                return;
            }
            long nanos = System.nanoTime();
            long due = start == null ? FULL_SCAN_PACING.nextRunAt(startedAt, nanos) : start.fullScanDue;
            marks.put(range, new Mark(visibleAt, id, due).notAfter(now - LATE_MILLIS));
        }

        /** Records that the bucket has no visible row. */
        public void foundNothing(long now) {
            found(now, 0, now);
        }
    }
}
