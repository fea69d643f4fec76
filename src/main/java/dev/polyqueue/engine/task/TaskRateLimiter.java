package dev.polyqueue.engine.task;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Limits tasks to their rates. A task does not catch up after a time in which it could not run, such as a restart
 * of the server, because its rate protects the consumers.
 *
 * <p>It does catch up after a test advances the account's clock. The clock alone cannot tell the two apart, so an
 * advance is {@linkplain #beforeAdvance announced}.
 */
final class TaskRateLimiter {

    private static final long MAX_PAUSE_MILLIS = 2_000;
    private static final long SECOND = 1_000;

    /** How many messages a task may process at a time of its account. A step must use that time, and no other. */
    record Allowance(long messages, long now) {}

    /**
     * The state of one task, with times by the account's clock.
     *
     * @param since when this server first saw the task or last fell behind it, moved forward by each pause and back
     *     with the clock
     * @param moved its message count at that time
     * @param lastAt the latest reading of the clock
     * @param advancedTo the end of the latest advance. Time before it is never a pause
     */
    private record Run(long since, long moved, long lastAt, long advancedTo) {

        Run at(long now) {
            if (now < lastAt) {
                long setBack = lastAt - now;
                return new Run(since - setBack, moved, now, advancedTo - setBack);
            }
            long gap = now - Math.max(lastAt, advancedTo);
            return new Run(gap > MAX_PAUSE_MILLIS ? since + gap : since, moved, now, advancedTo);
        }
    }

    private final ToLongFunction<String> clocks;
    private final Map<String, Run> runs = new HashMap<>();

    /** @param clocks returns an account's time, in epoch milliseconds */
    TaskRateLimiter(ToLongFunction<String> clocks) {
        this.clocks = clocks;
    }

    /** @param perSecond the rate of the task, or null for no limit */
    synchronized Allowance allowance(String account, TaskProgress task, @Nullable Integer perSecond) {
        if (perSecond == null) {
            return new Allowance(Long.MAX_VALUE, clocks.applyAsLong(account));
        }
        Run run = current(account, task);
        long first = run.moved == 0 ? 1 : 0;
        long left = (run.lastAt - run.since) * perSecond / SECOND + first - (task.doneMessages() - run.moved);
        // Only another server can have done more than was due here. Its own rate has covered that, so nothing is owed
        runs.put(task.id(), left < 0 ? new Run(run.lastAt, task.doneMessages(), run.lastAt, run.advancedTo) : run);
        return new Allowance(Math.max(0, left), run.lastAt);
    }

    /** Counts the time from now until the given time as running time, even if the task has had no step yet. */
    synchronized void beforeAdvance(String account, TaskProgress task, long until) {
        Run run = current(account, task);
        runs.put(task.id(), new Run(run.since, run.moved, run.lastAt, until));
    }

    /** Reads the clock under the lock, because an outdated reading would look like a clock that was set back. */
    private Run current(String account, TaskProgress task) {
        long now = clocks.applyAsLong(account);
        return runs.getOrDefault(task.id(), new Run(now, task.doneMessages(), now, now))
                .at(now);
    }

    /** A copy of the known tasks' IDs. */
    synchronized Set<String> taskIds() {
        return new HashSet<>(runs.keySet());
    }

    synchronized void forget(Set<String> taskIds) {
        runs.keySet().removeAll(taskIds);
    }
}
