package dev.polyqueue.testing;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A clock that stands still until a test lets time pass. Its alarms ring on the test's thread. It does not tell its
 * listeners that time has passed, only that it was set.
 */
public final class TestClock implements Clock {

    private static final int MAX_RINGS_AT_ONCE = 100;

    private static final class TestAlarm {
        private final Runnable action;
        private long time = Long.MAX_VALUE;

        private TestAlarm(Runnable action) {
            this.action = action;
        }
    }

    private final List<Runnable> listeners = new ArrayList<>();
    private final List<TestAlarm> set = new ArrayList<>();
    private long now = 1_000_000_000_000L;

    @Override
    public long now() {
        return now;
    }

    @Override
    public long realMillisUntil(long time) {
        return time == Long.MAX_VALUE ? time : Math.max(0, time - now);
    }

    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Lets time pass. Each alarm rings when the clock shows its time. */
    public void pass(long millis) {
        long end = now + millis;
        int rings = 0;
        while (!set.isEmpty()) {
            TestAlarm first = set.stream()
                    .min(Comparator.comparingLong(alarm -> alarm.time))
                    .orElseThrow();
            if (first.time > end) {
                break;
            }
            rings = first.time > now ? 1 : rings + 1;
            if (rings > MAX_RINGS_AT_ONCE) {
                throw new AssertionError("an alarm rings again and again");
            }
            now = Math.max(now, first.time);
            set.remove(first);
            first.time = Long.MAX_VALUE;
            first.action.run();
        }
        now = end;
    }

    /** Sets the clock forward, or back with a negative number, and tells its listeners. */
    public void set(long millis) {
        now += millis;
        listeners.forEach(Runnable::run);
    }

    /** Alarms that need no thread. */
    public AlarmScheduler alarms() {
        return mock(
                AlarmScheduler.class,
                withSettings().stubOnly().defaultAnswer(call -> alarm(call.getArgument(0), call.getArgument(1))));
    }

    /** @param clock this clock, or that of an account which follows it */
    private AlarmScheduler.Alarm alarm(Clock clock, Runnable action) {
        TestAlarm alarm = new TestAlarm(action);
        return mock(AlarmScheduler.Alarm.class, withSettings().stubOnly().defaultAnswer(call -> {
            if (call.getMethod().getName().equals("cancel")) {
                alarm.time = Long.MAX_VALUE;
                set.remove(alarm);
                return null;
            }
            long wait = clock.realMillisUntil(call.getArgument(0));
            return wait == Long.MAX_VALUE ? null : setNoLaterThan(alarm, now + wait);
        }));
    }

    private Void setNoLaterThan(TestAlarm alarm, long time) {
        if (time < alarm.time) {
            alarm.time = time;
            set.remove(alarm);
            set.add(alarm);
        }
        return null;
    }
}
