package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs denied requests, at most one line per minute. */
final class RefusalLog {

    private static final Logger log = LoggerFactory.getLogger(RefusalLog.class);
    private static final int MAX_LENGTH = 300;

    private final String api;
    private final LogRateLimiter logLimiter;
    private int number;

    /** @param nanoTime like {@link System#nanoTime} */
    RefusalLog(String api, LongSupplier nanoTime) {
        this.api = api;
        this.logLimiter = LogRateLimiter.oncePerMinute(nanoTime);
    }

    /**
     * @param client the caller's IP address
     * @param reason the error message for the caller. Only its first line is logged
     */
    synchronized void refused(String action, String client, String reason) {
        number++;
        if (logLimiter.tryAcquire()) {
            String line = reason.lines().findFirst().orElse("");
            log.warn(
                    "Rejected a request from {} to {} (action {}): {}{}",
                    client,
                    api,
                    action,
                    line.substring(0, Math.min(line.length(), MAX_LENGTH)),
                    number == 1 ? "" : " (and " + (number - 1) + " more since this was last logged)");
            number = 0;
        }
    }
}
