package dev.polyqueue.platform;

import dev.polyqueue.engine.transaction.FailureLog;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ErrorHandler;

/** Logs failures of background jobs, as {@link FailureLog} does, but never warns during shutdown. */
final class JobFailureLog implements ErrorHandler {

    private static final Logger log = LoggerFactory.getLogger(JobFailureLog.class);

    private final BooleanSupplier stopping;
    private final FailureLog failures;

    /**
     * @param nanoTime like {@link System#nanoTime}
     * @param stopping whether the server is shutting down, when failures are expected
     */
    JobFailureLog(LongSupplier nanoTime, BooleanSupplier stopping) {
        this.failures = new FailureLog(JobFailureLog.class, nanoTime);
        this.stopping = stopping;
    }

    @Override
    public void handleError(Throwable failure) {
        if (stopping.getAsBoolean()) {
            log.debug("A background job failed", failure);
        } else {
            failures.log(failure, "A background job failed and will be retried");
        }
    }
}
