package dev.polyqueue.engine.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Limits the share of time that repeated work takes: after each run, wait a multiple of the time that the run took.
 * With a factor of 9, for example, the work takes a tenth of the time.
 *
 * <p>No pause exceeds 45 seconds or four times the run, whichever is longer. One slow run therefore does not suspend
 * the work for long, and work that is always slow still takes only a fifth of the time.
 *
 * @param factor the pause as a multiple of the run's duration
 * @param min the shortest pause
 * @param max the longest pause
 */
public record Pacing(int factor, Duration min, Duration max) {

    private static final Duration CEILING = Duration.ofSeconds(45);
    private static final int SLOW_RUN_FACTOR = 4;

    /** For maintenance that nobody waits for, which gets a ninth of the time. */
    public static final Pacing BACKGROUND = times(8).atLeast(Duration.ofMillis(5));

    /** A pause of the given multiple of a run's duration. */
    public static Pacing times(int factor) {
        return new Pacing(factor, Duration.ZERO, Duration.ofNanos(Long.MAX_VALUE));
    }

    public Pacing atLeast(Duration shortest) {
        return new Pacing(factor, shortest, max);
    }

    public Pacing atMost(Duration longest) {
        return new Pacing(factor, min, longest);
    }

    /** The pause after a run of the given duration. */
    public long pauseNanos(long runNanos) {
        long longest = Math.min(max.toNanos(), Math.max(CEILING.toNanos(), SLOW_RUN_FACTOR * runNanos));
        return Math.min(Math.max(factor * runNanos, min.toNanos()), longest);
    }

    /** The time at which the next run is due. All three times are on the scale of {@link System#nanoTime}. */
    public long nextRunAt(long startedAt, long endedAt) {
        return endedAt + pauseNanos(endedAt - startedAt);
    }

    /**
     * Runs a step and pauses, until a step finds nothing to do or the thread is interrupted.
     *
     * @param step returns the number of items that it has processed
     */
    public void repeat(IntSupplier step) {
        try {
            int processed;
            do {
                long startedAt = System.nanoTime();
                processed = step.getAsInt();
                TimeUnit.NANOSECONDS.sleep(pauseNanos(System.nanoTime() - startedAt));
            } while (processed > 0);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a step once, and then pauses. */
    public void runAndPause(Runnable step) {
        repeat(() -> {
            step.run();
            return 0;
        });
    }
}
