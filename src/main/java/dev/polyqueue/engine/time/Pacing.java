package dev.polyqueue.engine.time;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Repeats the step of a scheduled job while it finds work, with pauses that leave the database to requests. */
public final class Pacing {

    private static final int MAINTENANCE_PAUSE_FACTOR = 8;
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private Pacing() {}

    /** For work that nobody waits for, which gets a ninth of the time. */
    public static void inBackground(IntSupplier step) {
        repeat(step, MAINTENANCE_PAUSE_FACTOR);
    }

    /**
     * Returns when a step has found nothing to do, or the thread is interrupted.
     *
     * @param step returns how many items it has processed
     * @param pauseFactor the pause after each step, as a multiple of the time that the step took
     */
    public static void repeat(IntSupplier step, int pauseFactor) {
        try {
            int done;
            do {
                long startedAt = System.nanoTime();
                done = step.getAsInt();
                TimeUnit.NANOSECONDS.sleep(Math.max(MIN_PAUSE_NANOS, pauseFactor * (System.nanoTime() - startedAt)));
            } while (done > 0);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}
