package dev.polyqueue.engine.time;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Runs callbacks at given times of a {@link Clock}, even if the clock is moved or frozen. All callbacks share one
 * thread and must be short.
 */
@Component
public final class AlarmScheduler implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(AlarmScheduler.class);

    /** The longest wait before an alarm checks its clock again, because the clock's speed may change meanwhile. */
    private static final long MAX_ESTIMATED_MILLIS = 10_000;

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("alarms").daemon()::unstarted, new DiscardPolicy());
    private final Set<Alarm> pending = ConcurrentHashMap.newKeySet();

    /** @param clocks the clocks whose changes make the alarms reschedule */
    public AlarmScheduler(ClockRegistry clocks) {
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        clocks.onChange(_ -> pending.forEach(Alarm::schedule));
    }

    /** Creates an alarm that is not set. */
    public Alarm create(Clock clock, Runnable action) {
        return new Alarm(clock, action);
    }

    @Override
    public void close() {
        timer.shutdown();
    }

    /** A callback with at most one due time, which {@link #setNoLaterThan} can only bring forward. */
    public final class Alarm {

        private final Clock clock;
        private final Runnable action;
        private long setFor = Long.MAX_VALUE;
        private @Nullable Future<?> scheduled;

        private Alarm(Clock clock, Runnable action) {
            this.clock = clock;
            this.action = action;
        }

        /** Sets the alarm unless it is already set for an earlier time. */
        public synchronized void setNoLaterThan(long time) {
            if (time < setFor) {
                setFor = time;
                pending.add(this);
                schedule();
            }
        }

        /** Unsets the alarm. */
        public synchronized void cancel() {
            setFor = Long.MAX_VALUE;
            pending.remove(this);
            if (scheduled != null) {
                scheduled.cancel(false);
            }
        }

        private synchronized void schedule() {
            if (scheduled != null) {
                scheduled.cancel(false);
            }
            long wait = Math.min(clock.realMillisUntil(setFor), MAX_ESTIMATED_MILLIS);
            scheduled = timer.schedule(this::fire, wait, TimeUnit.MILLISECONDS);
        }

        private void fire() {
            synchronized (this) {
                if (setFor == Long.MAX_VALUE) {
                    return; // the alarm fired just before this run was cancelled
                }
                if (clock.realMillisUntil(setFor) > 0) {
                    schedule(); // the estimate was too early
                    return;
                }
                setFor = Long.MAX_VALUE;
                pending.remove(this);
            }
            try {
                action.run();
            } catch (RuntimeException | Error e) { // the executor would swallow it
                log.error("A scheduled task failed", e);
            }
        }
    }
}
