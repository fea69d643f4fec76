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
 */
final class TaskRateLimiter {

    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SECOND = 1_000;

    /** An uninterrupted run of a task: its start, the message count at that time, and the time of its latest step. */
    private record Run(long since, long moved, long lastNanos) {}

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
        Run run = runs.get(taskId);
        if (run == null || nanos - run.lastNanos > MAX_PAUSE_NANOS) {
            run = new Run(now, moved, nanos);
        }
        runs.put(taskId, new Run(run.since, run.moved, nanos));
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
