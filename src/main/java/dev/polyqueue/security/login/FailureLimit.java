package dev.polyqueue.security.login;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.function.Supplier;

/** Limits the rate of failed logins per key, such as an IP address or a user name. */
final class FailureLimit {

    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int MAX_KEYS = 10_000;
    private static final int MAX_KEY_LENGTH = 128;

    private final LoadingCache<String, Bucket> buckets;

    /** @param perMinute the number of failures allowed per minute, which is also the burst size */
    FailureLimit(int perMinute, TimeMeter time) {
        this.buckets = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(MAX_KEYS)
                .expireAfterAccess(PERIOD)
                .ticker(time::currentTimeNanos)
                .build(_ -> Bucket.builder()
                        .withCustomTimePrecision(time)
                        .addLimit(limit -> limit.capacity(perMinute).refillGreedy(perMinute, PERIOD))
                        .build());
    }

    /**
     * Runs a login attempt. It counts as failed until it succeeds, so that parallel attempts cannot exceed the limit.
     *
     * @throws TooManyLoginsException without running the attempt, if the key has reached its limit
     */
    <T> T attempt(String key, Supplier<T> login) {
        Bucket bucket = buckets.get(key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH)));
        if (!bucket.tryConsume(1)) {
            throw new TooManyLoginsException();
        }
        T result = login.get();
        bucket.addTokens(1);
        return result;
    }
}
