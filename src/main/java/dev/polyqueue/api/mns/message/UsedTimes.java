package dev.polyqueue.api.mns.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The visibility times in a message's used receipt handles, in epoch milliseconds. A handle is valid while the message
 * is hidden until exactly its time, and under a frozen clock, a later change could return to that time. So each new
 * handle carries the used times, and the next change avoids them.
 */
final class UsedTimes {

    /** Keeps a handle short. Beyond this, the closest ranges are joined, which only makes more times count as used. */
    static final int MAX_RANGES = 15;

    private static final int RANGE_BYTES = 2 * Long.BYTES;

    private record Range(long first, long last) {}

    /** In ascending order, with gaps between them. */
    private final List<Range> ranges = new ArrayList<>();

    /** @param packed the result of {@link #pack}, or empty */
    UsedTimes(byte[] packed) {
        for (ByteBuffer in = ByteBuffer.wrap(packed); in.hasRemaining(); ) {
            ranges.add(new Range(in.getLong(), in.getLong()));
        }
    }

    /** Adds a time, and forgets those that have passed, whose handles have expired. */
    void add(long time, long now) {
        ranges.add(new Range(time, time));
        ranges.removeIf(range -> range.last <= now);
        ranges.sort(Comparator.comparingLong(Range::first));
        while (ranges.size() > 1) {
            int closest = IntStream.range(1, ranges.size())
                    .boxed()
                    .min(Comparator.comparingLong(this::gapBefore))
                    .orElseThrow();
            if (gapBefore(closest) > 0 && ranges.size() <= MAX_RANGES) {
                return;
            }
            Range later = ranges.remove(closest);
            Range earlier = ranges.get(closest - 1);
            ranges.set(closest - 1, new Range(earlier.first, Math.max(earlier.last, later.last)));
        }
    }

    private long gapBefore(int index) {
        return ranges.get(index).first - ranges.get(index - 1).last - 1;
    }

    /** The given time if it is unused, or else the next one that is. */
    long nextUnused(long time) {
        return ranges.stream()
                .filter(range -> range.first <= time && time <= range.last)
                .findAny()
                .map(range -> range.last + 1)
                .orElse(time);
    }

    byte[] pack() {
        ByteBuffer out = ByteBuffer.allocate(ranges.size() * RANGE_BYTES);
        ranges.forEach(range -> out.putLong(range.first).putLong(range.last));
        return out.array();
    }
}
