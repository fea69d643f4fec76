package dev.polyqueue.api.dispatch;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs denied requests, at most one line per minute. */
final class RefusalLog {

    private static final Logger log = LoggerFactory.getLogger(RefusalLog.class);
    private static final long INTERVAL = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_LENGTH = 300;

    private final String api;
    private final LongSupplier nanoTime;
    private long lastAt;
    private int number;

    /** @param nanoTime like {@link System#nanoTime} */
    RefusalLog(String api, LongSupplier nanoTime) {
        this.api = api;
        this.nanoTime = nanoTime;
        this.lastAt = nanoTime.getAsLong() - INTERVAL;
    }

    /**
     * @param client the caller's IP address
     * @param reason the error message for the caller. Only its first line is logged
     */
    synchronized void refused(String action, String client, String reason) {
        number++;
        long now = nanoTime.getAsLong();
        if (now - lastAt >= INTERVAL) {
            String line = reason.lines().findFirst().orElse("").replaceAll("\\p{Cntrl}", "?");
            log.warn(
                    "Refused a request from {} to {} (action {}): {}{}",
                    client,
                    api,
                    action,
                    line.substring(0, Math.min(line.length(), MAX_LENGTH)),
                    number == 1 ? "" : " (and " + (number - 1) + " more since the last such line)");
            number = 0;
            lastAt = now;
        }
    }
}
