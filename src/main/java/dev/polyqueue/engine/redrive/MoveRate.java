package dev.polyqueue.engine.redrive;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits tasks to their rates. A task does not catch up after a time in which it could not run, such as a restart
 * of the server, because its rate protects the consumers.
 */
public final class MoveRate {

    private static final long MAX_PAUSE_MILLIS = 2_000;
    private static final long SECOND = 1_000;

    /** Since when a task has been running without a pause, and how many messages it had moved by then. */
    private record Run(long since, long moved, long lastAt, long lastNanos) {}

    private final LongSupplier nanoTime;
    private final Map<String, Run> runs = new HashMap<>();

    /** @param nanoTime like {@link System#nanoTime} */
    public MoveRate(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * How many messages a task may move now.
     *
     * @param moved how many it has moved
     * @param perSecond the rate of the task, or null for no limit
     * @param now the time of the account, in epoch milliseconds
     */
    public synchronized long allowance(String taskId, long moved, @Nullable Integer perSecond, long now) {
        if (perSecond == null) {
            return Long.MAX_VALUE;
        }
        long nanos = nanoTime.getAsLong();
        Run last = runs.getOrDefault(taskId, new Run(now, moved, now, nanos));
        // A pause is time that has passed on both clocks: a test may have frozen or advanced the account's.
        long pause = Math.min(now - last.lastAt, TimeUnit.NANOSECONDS.toMillis(nanos - last.lastNanos));
        Run run = new Run(pause > MAX_PAUSE_MILLIS ? last.since + pause : last.since, last.moved, now, nanos);
        runs.put(taskId, run);
        long first = run.moved == 0 ? 1 : 0;
        return Math.max(0, (now - run.since) * perSecond / SECOND + first - (moved - run.moved));
    }

    /** Forgets all other tasks. */
    public synchronized void keep(List<String> taskIds) {
        if (!runs.isEmpty()) {
            runs.keySet().retainAll(taskIds);
        }
    }
}
