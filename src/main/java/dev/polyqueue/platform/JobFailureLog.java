package dev.polyqueue.platform;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.log.LogRateLimiter;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ErrorHandler;

/**
 * Logs failures of scheduled jobs, at most once a minute per exception class. Database outages are left to the
 * connection pool to report.
 */
final class JobFailureLog implements ErrorHandler {

    private static final Logger log = LoggerFactory.getLogger(JobFailureLog.class);

    private final BooleanSupplier stopping;
    private final LogRateLimiter logLimiter;

    /**
     * @param nanoTime like {@link System#nanoTime}
     * @param stopping whether the server is shutting down, when failures are expected
     */
    JobFailureLog(LongSupplier nanoTime, BooleanSupplier stopping) {
        this.logLimiter = LogRateLimiter.oncePerMinute(nanoTime);
        this.stopping = stopping;
    }

    @Override
    public void handleError(Throwable failure) {
        Throwable cause = EngineException.causeOf(failure);
        boolean expected = stopping.getAsBoolean() || cause instanceof EngineException || Outage.of(cause) != null;
        if (expected || !logLimiter.tryAcquire(cause.getClass())) {
            log.debug("A scheduled job failed", cause);
        } else {
            log.warn("A scheduled job failed and will run again soon", cause);
        }
    }
}
