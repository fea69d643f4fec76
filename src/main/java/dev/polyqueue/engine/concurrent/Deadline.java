package dev.polyqueue.engine.concurrent;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The end of a wait, in real time. Account clocks do not affect it. */
public final class Deadline {

    private final long start = System.nanoTime();
    private final Duration length;

    private Deadline(Duration length) {
        this.length = length;
    }

    public static Deadline after(Duration length) {
        return new Deadline(length);
    }

    /** The time from the start of the wait to its end. */
    public Duration length() {
        return length;
    }

    /** Zero or negative once the deadline has passed. */
    public long remainingNanos() {
        return length.toNanos() - (System.nanoTime() - start);
    }

    public boolean hasPassed() {
        return remainingNanos() <= 0;
    }

    /** Blocks until the deadline. */
    public void await() {
        try {
            TimeUnit.NANOSECONDS.sleep(remainingNanos());
        } catch (InterruptedException _) {
            throw Futures.stopping();
        }
    }
}
