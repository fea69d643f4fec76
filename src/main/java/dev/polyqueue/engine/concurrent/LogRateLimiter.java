package dev.polyqueue.engine.concurrent;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.LongSupplier;

/** Decides whether a recurring line may be logged: the first time, and then once per interval. Thread-safe. */
public final class LogRateLimiter {

    /** Beyond this, some subjects are forgotten, and may be logged again early. */
    private static final int MAX_SUBJECTS = 10_000;

    private static final Object ONLY_SUBJECT = new Object();

    private final Map<Object, Boolean> recent;

    private LogRateLimiter(Duration interval, LongSupplier nanoTime) {
        this.recent = Caffeine.newBuilder()
                .expireAfterWrite(interval)
                .ticker(nanoTime::getAsLong)
                .maximumSize(MAX_SUBJECTS)
                .executor(Runnable::run)
                .<Object, Boolean>build()
                .asMap();
    }

    public static LogRateLimiter once() {
        return oncePer(ChronoUnit.FOREVER.getDuration());
    }

    public static LogRateLimiter oncePer(Duration interval) {
        return new LogRateLimiter(interval, System::nanoTime);
    }

    public static LogRateLimiter oncePerMinute() {
        return oncePerMinute(System::nanoTime);
    }

    /** @param nanoTime like {@link System#nanoTime} */
    public static LogRateLimiter oncePerMinute(LongSupplier nanoTime) {
        return new LogRateLimiter(Duration.ofMinutes(1), nanoTime);
    }

    /** Whether to log the line now. If so, the next interval starts. */
    public boolean tryAcquire() {
        return tryAcquire(ONLY_SUBJECT);
    }

    /** Like {@link #tryAcquire()}, with a separate interval for each subject, such as a queue's key. */
    public boolean tryAcquire(Object subject) {
        return recent.putIfAbsent(subject, true) == null;
    }
}
