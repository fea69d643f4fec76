package dev.polyqueue.security.login;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.function.Supplier;

/** Limits how often logins may fail for one key, such as an address or a name. */
final class FailureLimit {

    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int MAX_KEYS = 10_000;
    private static final int MAX_KEY_LENGTH = 128;

    private final LoadingCache<String, Bucket> buckets;

    /** @param perMinute how many failures are allowed in a minute, and at once */
    FailureLimit(int perMinute, TimeMeter time) {
        this.buckets = Caffeine.newBuilder()
                .maximumSize(MAX_KEYS)
                .expireAfterAccess(PERIOD)
                .ticker(time::currentTimeNanos)
                .build(key -> Bucket.builder()
                        .withCustomTimePrecision(time)
                        .addLimit(limit -> limit.capacity(perMinute).refillGreedy(perMinute, PERIOD))
                        .build());
    }

    /**
     * Runs an attempt, which counts as failed until it has returned, so that many at once get no further than one after the other.
     *
     * @throws TooManyLoginsException instead, if the key has no failures left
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
