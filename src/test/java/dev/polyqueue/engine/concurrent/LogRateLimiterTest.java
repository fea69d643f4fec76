package dev.polyqueue.engine.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogRateLimiterTest {

    private long seconds;
    private final LogRateLimiter limiter = LogRateLimiter.oncePerMinute(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void suppressedLinesDoNotExtendTheInterval() {
        assertThat(limiter.tryAcquire()).isTrue();
        seconds = 59;
        assertThat(limiter.tryAcquire()).isFalse();
        seconds = 60;
        assertThat(limiter.tryAcquire()).isTrue();
        assertThat(limiter.tryAcquire()).isFalse();
    }

    @Test
    void eachSubjectIsLimitedSeparately() {
        LogRateLimiter once = LogRateLimiter.once();

        assertThat(once.tryAcquire("a")).isTrue();
        assertThat(once.tryAcquire("b")).isTrue();
        assertThat(once.tryAcquire("a")).isFalse();
    }
}
