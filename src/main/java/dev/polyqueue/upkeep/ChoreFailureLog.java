package dev.polyqueue.upkeep;

import dev.polyqueue.engine.database.Outage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs failures of chores, at most once a minute for each. Outages of the database are reported by the
 * connection pool.
 */
final class ChoreFailureLog {

    private static final Logger log = LoggerFactory.getLogger(ChoreFailureLog.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nanoTime;
    private final Map<String, Long> logged = new ConcurrentHashMap<>();

    /** @param nanoTime like {@link System#nanoTime} */
    ChoreFailureLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void failed(String chore, RuntimeException failure) {
        log.debug("Cannot {}", chore, failure);
        long now = nanoTime.getAsLong();
        Long last = logged.get(chore);
        if (Outage.of(failure) == null && (last == null || now - last >= LOG_INTERVAL_NANOS)) {
            logged.put(chore, now);
            log.warn("Cannot {}, trying again soon: {}", chore, failure.getMessage());
        }
    }
}
