package dev.polyqueue.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.time.AlarmScheduler.Alarm;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Alarms ring when the clock that they follow shows their time. */
class AlarmSchedulerTest {

    private static final String ACCOUNT = "111111111111";
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final ClockRegistry clocks = new ClockRegistry(new SteadyClock());
    private final AlarmScheduler alarms = new AlarmScheduler(clocks);
    private final Semaphore rings = new Semaphore(0);

    @AfterEach
    void close() {
        alarms.close();
    }

    @Test
    void anAlarmRingsOnceAtTheEarliestOfItsTimes() throws InterruptedException {
        Alarm alarm = alarms.create(clocks.service(), rings::release);
        long start = clocks.service().now();
        alarm.setNoLaterThan(start + HOUR);
        alarm.setNoLaterThan(start + 50);

        assertThat(rings.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        assertThat(clocks.service().now()).isGreaterThanOrEqualTo(start + 50);
        assertThat(rings.tryAcquire(100, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void anAlarmRingsWhenAFrozenClockIsMovedToItsTime() throws InterruptedException {
        clocks.freeze(ACCOUNT);
        long start = clocks.now(ACCOUNT);
        alarms.create(clocks.of(ACCOUNT), rings::release).setNoLaterThan(start + HOUR);

        clocks.advanceTo(ACCOUNT, start + HOUR - 1);
        assertThat(rings.tryAcquire(100, TimeUnit.MILLISECONDS)).isFalse();
        clocks.advanceTo(ACCOUNT, start + HOUR);
        assertThat(rings.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void anAlarmRingsAfterAnotherHasFailed() throws InterruptedException {
        long now = clocks.service().now();
        alarms.create(clocks.service(), () -> {
                    throw new IllegalStateException("expected");
                })
                .setNoLaterThan(now);
        alarms.create(clocks.service(), rings::release).setNoLaterThan(now + 1);

        assertThat(rings.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }
}
