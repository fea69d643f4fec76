package dev.polyqueue.testing;

import io.github.bucket4j.TimeMeter;
import java.time.Duration;

/** The time of token buckets, which stands still until a test sets it. */
public final class ManualTimeMeter implements TimeMeter {

    private volatile long nanos;

    public void set(Duration sinceStart) {
        nanos = sinceStart.toNanos();
    }

    @Override
    public long currentTimeNanos() {
        return nanos;
    }

    @Override
    public boolean isWallClockBased() {
        return false;
    }
}
