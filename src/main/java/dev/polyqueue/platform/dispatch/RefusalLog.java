package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs denied requests, at most one line per key and minute, so that a busy client does not hide the others. */
final class RefusalLog {

    private static final Logger log = LoggerFactory.getLogger(RefusalLog.class);
    private static final int MAX_LENGTH = 300;
    private static final int MAX_KEYS_PER_MINUTE = 20;

    private final String api;
    private final LogRateLimiter logLimiter;

    /** How the lines of the current minute have named their keys. */
    private final Set<String> logged = new HashSet<>();

    private int number;

    /** @param nanoTime like {@link System#nanoTime} */
    RefusalLog(String api, LongSupplier nanoTime) {
        this.api = api;
        this.logLimiter = LogRateLimiter.oncePerMinute(nanoTime);
    }

    /**
     * @param client the caller's IP address
     * @param keyId the key that the request names, or null
     * @param reason the error message for the caller. Only its first line is logged
     */
    synchronized void refused(String action, String client, @Nullable String keyId, String reason) {
        number++;
        if (logLimiter.tryAcquire()) {
            logged.clear();
        }
        String key = keyId == null ? "" : " with key " + cut(keyId);
        if (logged.size() < MAX_KEYS_PER_MINUTE && logged.add(key)) {
            log.warn(
                    "Rejected a request from {}{} to {} (action {}): {}{}",
                    client,
                    key,
                    api,
                    action,
                    cut(reason.lines().findFirst().orElse("")),
                    number == 1 ? "" : " (and " + (number - 1) + " more since this was last logged)");
            number = 0;
        }
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LENGTH));
    }
}
