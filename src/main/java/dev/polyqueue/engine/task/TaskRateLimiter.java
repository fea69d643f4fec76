package dev.polyqueue.engine.task;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits tasks to their rates. A task does not catch up after a time in which it could not run, such as a restart
 * of the server, because its rate protects the consumers.
 *
 * <p>A token bucket would not work here. With only one clock, it cannot tell an outage from a test that advances the
 * account's clock, after which a task must catch up.
 */
final class TaskRateLimiter {

    private static final long MAX_PAUSE_MILLIS = 2_000;
    private static final long SECOND = 1_000;

    /**
     * The state of one task.
     *
     * @param since when the task started by the account's clock, moved forward by each pause and back with the clock
     * @param moved its message count at the start
     * @param lastAt the time of its latest step by the account's clock
     * @param lastNanos the same time by {@link System#nanoTime}
     */
    private record Run(long since, long moved, long lastAt, long lastNanos) {}

    private final LongSupplier nanoTime;
    private final Map<String, Run> runs = new HashMap<>();

    /** @param nanoTime like {@link System#nanoTime} */
    TaskRateLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the number of messages that a task may process now.
     *
     * @param moved the number of messages that it has changed so far
     * @param perSecond the rate of the task, or null for no limit
     * @param now the time of the account, in epoch milliseconds
     */
    synchronized long allowance(String taskId, long moved, @Nullable Integer perSecond, long now) {
        if (perSecond == null) {
            return Long.MAX_VALUE;
        }
        long nanos = nanoTime.getAsLong();
        Run last = runs.getOrDefault(taskId, new Run(now, moved, now, nanos));
        // A pause is time that has passed on both clocks: a test may have frozen or advanced the account's.
        long pause = Math.min(now - last.lastAt, TimeUnit.NANOSECONDS.toMillis(nanos - last.lastNanos));
        boolean setBack = now < last.lastAt;
        Run run =
                new Run(pause > MAX_PAUSE_MILLIS || setBack ? last.since + pause : last.since, last.moved, now, nanos);
        runs.put(taskId, run);
        long first = run.moved == 0 ? 1 : 0;
        return Math.max(0, (now - run.since) * perSecond / SECOND + first - (moved - run.moved));
    }

    /** Forgets all tasks except the given ones. */
    synchronized void keep(Set<String> taskIds) {
        if (!runs.isEmpty()) {
            runs.keySet().retainAll(taskIds);
        }
    }
}
