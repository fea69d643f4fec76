package dev.polyqueue.platform.database;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.transaction.Outage;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Tracks database outages. The connection pool reports the start of an outage, and a periodic trial write detects its
 * end. Requests cannot be relied on for that, because load balancers send none to a server that is not ready.
 *
 * <p>Citus workers have a separate status, since an outage there affects only some of the queues.
 */
public final class DatabaseStatus {

    private static final Logger log = LoggerFactory.getLogger(DatabaseStatus.class);

    private final Consumer<Outage> trial;
    private final @Nullable DatabaseStatus workers;
    private final LongSupplier nanoTime;
    private final LogRateLimiter logLimiter;
    private volatile @Nullable Outage outage;
    private volatile boolean started;
    private boolean warned;
    private long outageStart;
    private long lastFailure;

    /**
     * @param trial takes the current outage, and throws if messages still cannot be stored
     * @param workers null if this is the status of the workers
     * @param nanoTime like {@link System#nanoTime}
     */
    DatabaseStatus(Consumer<Outage> trial, @Nullable DatabaseStatus workers, LongSupplier nanoTime) {
        this.workers = workers;
        this.trial = trial;
        this.nanoTime = nanoTime;
        this.logLimiter = LogRateLimiter.oncePerMinute(nanoTime);
    }

    /** The current outage that affects all queues, or null if there is none. */
    @Nullable
    Outage outage() {
        return outage;
    }

    /** Why messages cannot be stored, and what to do; null if they can. */
    public @Nullable String explanation() {
        Outage current = outage;
        if (current != null) {
            return current.explanation();
        }
        return workers == null ? null : workers.explanation();
    }

    /** Whether all queues can store messages. */
    public boolean isAvailable() {
        return outage == null && !hasFailedWorker();
    }

    boolean hasFailedWorker() {
        return workers != null && !workers.isAvailable();
    }

    void workerFailed(Outage kind, Throwable failure) {
        Objects.requireNonNull(workers).failed(kind, failure);
    }

    /** Records a failure. Warns at most once a minute per kind of outage, even if it ends and recurs in between. */
    synchronized void failed(Outage kind, Throwable failure) {
        long now = nanoTime.getAsLong();
        lastFailure = now;
        if (outage == null) {
            outageStart = now;
            warned = false;
        }
        outage = kind;
        if (started && logLimiter.tryAcquire(kind)) {
            warned = true;
            log.warn(kind.explanation(failure));
        }
    }

    /**
     * Checks whether the current outage is over. Outages are not logged before the first call, because an outage during
     * startup is reported as a startup failure.
     */
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    public void check() {
        checkOwn();
        if (workers != null) {
            workers.check();
        }
    }

    private void checkOwn() {
        started = true;
        Outage current = outage;
        if (current == null) {
            return;
        }
        long trialStart = nanoTime.getAsLong();
        try {
            trial.accept(current);
            succeeded(trialStart);
        } catch (RuntimeException e) {
            Outage kind = Outage.of(e);
            if (kind == null) {
                throw e;
            }
            failed(kind, e);
        }
    }

    private synchronized void succeeded(long trialStart) {
        if (lastFailure - trialStart <= 0) { // no request has failed since the trial began
            outage = null;
            if (warned) {
                long seconds = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - outageStart);
                log.info(
                        "{} again after {} s",
                        workers == null ? "All workers are storing messages" : "The database is working",
                        seconds);
            }
        }
    }
}
