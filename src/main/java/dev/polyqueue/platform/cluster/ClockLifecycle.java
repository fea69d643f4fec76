package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.time.SteadyClock.ReferenceTime;
import dev.polyqueue.engine.transaction.FailureLog;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Sets the clock before anything uses it, keeps it in step with the database's clock, and records the time at shutdown.
 */
@Component
final class ClockLifecycle implements SmartLifecycle {

    private static final FailureLog failures = new FailureLog(ClockLifecycle.class);

    private final SteadyClock clock;
    private final ReferenceTime reference;
    private volatile boolean running;

    ClockLifecycle(SteadyClock clock, ReferenceTime reference) {
        this.clock = clock;
        this.reference = reference;
    }

    @Override
    public void start() {
        reference.read(); // warm-up: the first call is too slow to set the clock accurately
        clock.follow(reference);
        running = true;
    }

    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void follow() {
        clock.follow(reference);
    }

    @Override
    public void stop() {
        running = false;
        try {
            clock.stopFollowing(reference);
        } catch (RuntimeException e) {
            failures.log(e, "Cannot record the time at shutdown");
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** The lowest phase, which Spring starts first and stops last. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
