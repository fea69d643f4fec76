package dev.polyqueue.engine.message.deadletter.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.TestClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnconfirmedReceiveTrackerTest {

    private static final long PATIENCE = UnconfirmedReceiveTracker.PATIENCE.toMillis();

    private final TestClock clock = new TestClock();
    private final UnconfirmedReceiveTracker tracker = new UnconfirmedReceiveTracker(new ClockRegistry(clock));

    @Test
    void aConfirmationEndsTheWait() {
        assertThat(tracker.mustWaitFor(List.of(claim(1, false), claim(2, true))))
                .isTrue();
        assertThat(tracker.mustWaitFor(List.of(claim(1, false), claim(2, false))))
                .isFalse();
    }

    @Test
    void theClaimsOfADeadServerAreWaitedForOnceFromWhenTheyAreFirstMet() {
        List<RowVersion> abandoned = List.of(claim(1, true), claim(2, true));
        clock.pass(2 * PATIENCE);
        assertThat(tracker.mustWaitFor(abandoned)).isTrue();
        clock.pass(PATIENCE - 1);
        assertThat(tracker.mustWaitFor(abandoned)).isTrue();

        clock.pass(1);

        assertThat(tracker.mustWaitFor(abandoned)).isFalse();
        assertThat(tracker.mustWaitFor(List.of(claim(3, true)))).isTrue();
    }

    @Test
    void aServerDoesNotWaitForAClaimThatItHasHandedOut() {
        tracker.handedOut(1);

        assertThat(tracker.mustWaitFor(List.of(claim(1, true)))).isFalse();
        assertThat(tracker.mustWaitFor(List.of(claim(2, true)))).isTrue();
    }

    private static RowVersion claim(long changeId, boolean unconfirmed) {
        return new RowVersion(0, 1, changeId, unconfirmed);
    }
}
