package dev.polyqueue.platform.database;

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
 * Part of the server's readiness: whether a send would work now, and if not, why. While a Citus worker is down, a server stays
 * ready for the queues on the others: no other server could do better.
 */
final class DatabaseHealth implements HealthIndicator {

    static final int MAX_WAITING = 4;

    private static final String STALLED =
            "Messages are not being stored in time. Look for a database that is overloaded or"
                    + " cannot be reached, a lock on its tables, or a synchronous standby that does not respond.";

    private final Supplier<CompletableFuture<?>> probe;
    private final DatabaseStatus status;
    private final Duration patience;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private volatile boolean succeeded = true;
    private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);

    /** @param probe commits a write the way that sends do */
    DatabaseHealth(Supplier<CompletableFuture<?>> probe, DatabaseStatus status, Duration patience) {
        this.probe = probe;
        this.status = status;
        this.patience = patience;
    }

    @Override
    public Health health() {
        // The probe may be the first to meet a failed worker
        if (status.outage() == null && (status.hasFailedWorker() || canStore() || status.hasFailedWorker())) {
            return Health.up().build();
        }
        return Health.down()
                .withDetail("reason", Objects.requireNonNullElse(status.explanation(), STALLED))
                .build();
    }

    /** Anybody may ask, so only a few threads wait for a stalled database. The others get the latest result. */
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
            runningProbe().get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException stop) {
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
