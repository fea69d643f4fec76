package dev.polyqueue.platform;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.transaction.Outage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nanoTime;
    private final BooleanSupplier stopping;
    private final Map<Class<?>, Long> logged = new ConcurrentHashMap<>();

    /**
     * @param nanoTime like {@link System#nanoTime}
     * @param stopping whether the server is shutting down, when failures are expected
     */
    JobFailureLog(LongSupplier nanoTime, BooleanSupplier stopping) {
        this.nanoTime = nanoTime;
        this.stopping = stopping;
    }

    @Override
    public void handleError(Throwable failure) {
        Throwable cause = EngineException.causeOf(failure);
        long now = nanoTime.getAsLong();
        Long last = logged.get(cause.getClass());
        boolean expected = stopping.getAsBoolean() || cause instanceof EngineException || Outage.of(cause) != null;
        if (expected || last != null && now - last < LOG_INTERVAL_NANOS) {
            log.debug("A scheduled job failed", cause);
        } else {
            logged.put(cause.getClass(), now);
            log.warn("A scheduled job failed and will run again soon", cause);
        }
    }
}
