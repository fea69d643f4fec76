package dev.polyqueue.upkeep;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Runs chores in a thread of its own. A background chore rests for several times as long as its last step took, so that all of them
 * together leave most of the database's capacity to normal traffic.
 */
final class ChoreScheduler implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(ChoreScheduler.class);
    private static final long MIN_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long STOP_SECONDS = 5;

    private final List<Chore> chores;
    private final ChoreFailureLog failures;
    private volatile @Nullable ScheduledThreadPoolExecutor executor;

    ChoreScheduler(ChoreFailureLog failures, Chore... chores) {
        this.failures = failures;
        this.chores = List.of(chores);
    }

    @Override
    public void start() {
        ScheduledThreadPoolExecutor fresh = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "upkeep");
            thread.setDaemon(true);
            return thread;
        });
        fresh.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor = fresh;
        chores.forEach(chore -> schedule(fresh, chore, chore.pause().toNanos()));
    }

    /** Interrupts running steps and waits for them to end, because their database connections are closed next. */
    @Override
    public void stop() {
        ScheduledThreadPoolExecutor running = executor;
        executor = null;
        if (running == null) {
            return;
        }
        running.shutdownNow();
        try {
            if (!running.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                log.debug("A chore is still running {} s after it was interrupted", STOP_SECONDS);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return executor != null;
    }

    private void schedule(ScheduledThreadPoolExecutor scheduler, Chore chore, long nanos) {
        if (!scheduler.isShutdown()) {
            try {
                scheduler.schedule(() -> run(scheduler, chore), nanos, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException stopped) {
                log.debug("Not scheduling the chore \"{}\" again, because the server is stopping", chore.name());
            }
        }
    }

    private void run(ScheduledThreadPoolExecutor scheduler, Chore chore) {
        long start = System.nanoTime();
        int done = 0;
        try {
            done = chore.step().run();
        } catch (RuntimeException e) {
            if (!scheduler.isShutdown()) { // during a shutdown, failures are expected
                failures.failed(chore.name(), e);
            }
        } catch (Error e) { // the executor would hide it, and never run the job again
            log.error("Cannot {}", chore.name(), e);
        }
        long rest = Math.max(MIN_REST_NANOS, chore.rest() * (System.nanoTime() - start));
        schedule(
                scheduler, chore, done > 0 ? rest : Math.max(rest, chore.pause().toNanos()));
    }
}
