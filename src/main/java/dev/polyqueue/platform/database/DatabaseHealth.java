package dev.polyqueue.platform.database;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Part of the server's readiness: whether a send would work now, and if not, why. */
final class DatabaseHealth implements HealthIndicator {

    private static final String STALLED =
            "Messages are not being stored in time. Look for a database that is overloaded or"
                    + " cannot be reached, a lock on its tables, or a synchronous standby that does not respond.";

    private final Supplier<CompletableFuture<?>> probe;
    private final DatabaseStatus status;
    private final Duration patience;
    private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);

    /** @param probe commits a write the way that sends do */
    DatabaseHealth(Supplier<CompletableFuture<?>> probe, DatabaseStatus status, Duration patience) {
        this.probe = probe;
        this.status = status;
        this.patience = patience;
    }

    @Override
    public Health health() {
        if (status.isAvailable() && probeSucceeds()) {
            return Health.up().build();
        }
        return Health.down()
                .withDetail("reason", Objects.requireNonNullElse(status.explanation(), STALLED))
                .build();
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
