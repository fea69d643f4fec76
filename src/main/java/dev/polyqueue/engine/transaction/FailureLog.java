package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.CannotCreateTransactionException;

/**
 * Logs failures that no caller will see, always with their stack trace. An unexpected one is a warning, at most once a
 * minute for each message and exception class. Repeats and expected failures are logged at {@code debug}. These include
 * database outages, which the connection pool reports once for everyone.
 */
public final class FailureLog {

    private final Logger log;
    private final LogRateLimiter logLimiter;

    /** @param source the class whose logger is used */
    public FailureLog(Class<?> source) {
        this(source, System::nanoTime);
    }

    /** @param nanoTime like {@link System#nanoTime} */
    public FailureLog(Class<?> source, LongSupplier nanoTime) {
        this.log = LoggerFactory.getLogger(source);
        this.logLimiter = LogRateLimiter.oncePerMinute(nanoTime);
    }

    /** @param format a constant with SLF4J's placeholders */
    public void log(Throwable failure, String format, Object... arguments) {
        Throwable cause = EngineException.causeOf(failure);
        Object[] withCause = Arrays.copyOf(arguments, arguments.length + 1, Object[].class);
        withCause[arguments.length] = cause;
        if (!isExpected(cause) && logLimiter.tryAcquire(List.of(format, cause.getClass()))) {
            log.warn(format, withCause);
        } else {
            log.debug(format, withCause);
        }
    }

    /** Like {@link #log}, for a future whose failure nobody would see. */
    public void watch(CompletionStage<?> future, String format, Object... arguments) {
        var _ = future.whenComplete((_, failure) -> {
            if (failure != null) {
                log(failure, format, arguments);
            }
        });
    }

    private static boolean isExpected(Throwable cause) {
        if (Outage.sql(cause) != null) { // nobody else reports a statement that waits or runs for too long
            return Outage.of(cause) != null;
        }
        return isRefusal(cause)
                || cause instanceof CannotCreateTransactionException // the work has outlived its server
                || cause instanceof CancellationException
                || cause instanceof RejectedExecutionException; // the server is overloaded or stopping
    }

    /** An {@link EngineException} or an API's error. They have no stack trace, because they are not bugs. */
    private static boolean isRefusal(Throwable cause) {
        return cause.getClass().getName().startsWith("dev.polyqueue.") && cause.getStackTrace().length == 0;
    }
}
