package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.Outage;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * The database's readiness check: reports whether a write would succeed now, and if not, why. The server stays ready
 * while a Citus worker is down, because queues on other workers still work and no other server could do better. It also
 * stays ready on a full disk, which consumers must be able to empty.
 */
final class DatabaseHealth implements HealthIndicator {

    static final int MAX_WAITING = 4;

    private static final String STALLED =
            "Messages are not being stored in time. Check for an overloaded or unreachable database, a"
                    + " lock on its tables, or a synchronous standby that is not responding.";

    private final Supplier<CompletableFuture<?>> probe;
    private final DatabaseStatus status;
    private final Duration timeout;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private volatile boolean succeeded = true;
    private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);

    /** @param probe commits a write through the same path as a send */
    DatabaseHealth(Supplier<CompletableFuture<?>> probe, DatabaseStatus status, Duration timeout) {
        this.probe = probe;
        this.status = status;
        this.timeout = timeout;
    }

    @Override
    public Health health() {
        // Checks the workers again after the probe, which may be the first call to hit a failed one
        Outage outage = status.outage();
        boolean serving = outage == null || outage == Outage.DISK_FULL;
        if (serving && (status.hasFailedWorker() || canStore() || status.hasFailedWorker())) {
            return Health.up().build();
        }
        return Health.down()
                .withDetail("reason", Objects.requireNonNullElse(status.explanation(), STALLED))
                .build();
    }

    /**
     * Runs the probe. The health endpoint needs no login, so only a few threads may wait for a stalled database; the
     * others get the latest result.
     */
    private boolean canStore() {
        if (waiting.tryAcquire()) {
            try {
                succeeded = probeSucceeds();
            } finally {
                waiting.release();
            }
        }
        return succeeded;
    }

    private boolean probeSucceeds() {
        try {
            runningProbe().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException failure) {
            return Outage.of(failure) == Outage.DISK_FULL;
        } catch (TimeoutException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Concurrent checks share a probe, so that they cannot fill the writer's queue. */
    private synchronized CompletableFuture<?> runningProbe() {
        if (latest.isDone()) {
            latest = probe.get();
        }
        return latest;
    }
}
