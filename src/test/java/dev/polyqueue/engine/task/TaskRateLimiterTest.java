package dev.polyqueue.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TaskRateLimiterTest {

    private static final int PER_SECOND = 10;

    private long now = 1_000_000;
    private final TaskRateLimiter rate = new TaskRateLimiter(account -> now);

    @Test
    void aTaskMovesItsFirstMessageAtOnceAndTheOthersAtItsRate() {
        assertThat(allowed(0)).isEqualTo(1);
        now += 100;
        assertThat(allowed(1)).isEqualTo(1);
        now += 1_000;
        assertThat(allowed(2)).isEqualTo(10);
        assertThat(allowed(12)).isZero();
    }

    @Test
    void afterARestartATaskContinuesAtItsRate() {
        now += TimeUnit.HOURS.toMillis(1);
        assertThat(allowed(5)).isZero();
        now += 200;
        assertThat(allowed(5)).isEqualTo(2);
    }

    @Test
    void aTaskDoesNotMakeUpForAPause() {
        allowed(0);
        now += TimeUnit.MINUTES.toMillis(1);
        assertThat(allowed(1)).isZero();
        now += 100;
        assertThat(allowed(1)).isEqualTo(1);
    }

    @Test
    void anAdvanceCountsBeforeTheFirstStep() {
        advance(0, 60_000);
        assertThat(allowed(0)).isEqualTo(601);
    }

    @Test
    void anAdvanceCountsBeforeTheFirstStepAfterARestart() {
        advance(5, 60_000);
        assertThat(allowed(5)).isEqualTo(600);
    }

    @Test
    void advancesBetweenTwoStepsAddUp() {
        allowed(0);
        advance(1, 10_000);
        advance(1, 20_000);
        assertThat(allowed(1)).isEqualTo(300);
    }

    @Test
    void stepsDuringAnAdvanceFollowTheClock() {
        rate.beforeAdvance("account", new TaskProgress("task", 5), now + 60_000);
        now += 10_000;
        assertThat(allowed(5)).isEqualTo(100);
        now += 50_000;
        assertThat(allowed(105)).isEqualTo(500);
    }

    @Test
    void pausesBeforeAndAfterAnAdvanceDoNotCount() {
        allowed(0);
        now += 60_000;
        advance(1, 10_000);
        now += 60_000;
        assertThat(allowed(1)).isEqualTo(100);
    }

    @Test
    void aPauseDoesNotCountAfterAnAdvancedClockWasSetBack() {
        advance(5, 60_000);
        assertThat(allowed(605)).isZero();
        now -= 60_000;
        assertThat(allowed(605)).isZero();
        now += 30_000;
        assertThat(allowed(605)).isZero();
        now += 100;
        assertThat(allowed(605)).isEqualTo(1);
    }

    @Test
    void aServerThatWasFrozenTakesOverAtOnce() {
        allowed(0);
        now += 20_000;
        assertThat(allowed(201)).isZero();
        now += 100;
        assertThat(allowed(201)).isEqualTo(1);
    }

    @Test
    void aServerTakesOverAtOnceAfterAnotherHasCaughtUpWithAnAdvance() {
        allowed(0);
        now += 60_000;
        allowed(1);
        assertThat(allowed(601)).isZero();
        now += 100;
        assertThat(allowed(601)).isEqualTo(1);
    }

    @Test
    void twoServersTogetherKeepTheRate() {
        List<TaskRateLimiter> servers = List.of(rate, new TaskRateLimiter(_ -> now));
        Random random = new Random(1);
        long start = now;
        long moved = 0;
        while (now - start < 600_000) {
            moved += servers.get(random.nextInt(2))
                    .allowance("account", new TaskProgress("task", moved), PER_SECOND)
                    .messages();
            assertThat(moved).isLessThanOrEqualTo(1 + (now - start) * PER_SECOND / 1_000);
            now += random.nextInt(150);
        }
        assertThat(moved).isGreaterThan(590 * PER_SECOND);
    }

    @Test
    void tasksThatHaveEndedAreForgotten() {
        allowed(0);
        rate.forget(Set.of("task"));
        now += 1_000;
        assertThat(allowed(5)).isZero();
    }

    private void advance(long moved, long millis) {
        rate.beforeAdvance("account", new TaskProgress("task", moved), now + millis);
        now += millis;
    }

    private long allowed(long moved) {
        return rate.allowance("account", new TaskProgress("task", moved), PER_SECOND)
                .messages();
    }
}
