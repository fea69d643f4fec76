package dev.polyqueue.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacingTest {

    private final Pacing pacing = Pacing.times(10).atLeast(Duration.ofNanos(50)).atMost(Duration.ofNanos(200));

    @Test
    void thePauseIsAMultipleOfTheRunTimeWithinItsBounds() {
        assertThat(pacing.pauseNanos(1)).isEqualTo(50);
        assertThat(pacing.pauseNanos(7)).isEqualTo(70);
        assertThat(pacing.pauseNanos(1_000)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"100, 100, 10000", "100, 5000, 45000", "8, 10000, 45000", "100, 60000, 240000", "2, 60000, 120000"})
    void noPauseExceeds45SecondsOrFourTimesTheRun(int factor, long runMillis, long pauseMillis) {
        long pause =
                Pacing.times(factor).pauseNanos(Duration.ofMillis(runMillis).toNanos());

        assertThat(Duration.ofNanos(pause)).hasMillis(pauseMillis);
    }

    @Test
    void thePauseBeginsWhenTheRunEnds() {
        assertThat(pacing.nextRunAt(1_000, 1_007)).isEqualTo(1_077);
    }

    @Test
    void aStepIsRepeatedUntilItFindsNothingToDo() {
        AtomicInteger left = new AtomicInteger(3);

        pacing.repeat(left::decrementAndGet);

        assertThat(left).hasValue(0);
    }
}
