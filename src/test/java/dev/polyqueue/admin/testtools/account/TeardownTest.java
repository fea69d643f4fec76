package dev.polyqueue.admin.testtools.account;

import static dev.polyqueue.admin.testtools.account.Teardown.HEAD_START;
import static dev.polyqueue.admin.testtools.account.Teardown.LONG_WAIT;
import static dev.polyqueue.admin.testtools.account.Teardown.SHORT_WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.history.PollHistory;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.PlainQueue;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TeardownTest {

    private static final long WAIT = 20_000;
    private static final long STEP = 50;
    private static final long NEVER = Long.MAX_VALUE;

    private static final Queue CONSUMED = PlainQueue.of(1, "consumed");
    private static final Queue POLLED = PlainQueue.of(2, "polled");
    private static final Queue OTHER = PlainQueue.of(3, "other");

    private final Receive waiting = poll(CONSUMED);

    private long delayedUntil;
    private long inFlightUntil;
    private long workElsewhereUntil;

    @Test
    void aPollThatWasWaitingEndsWhateverIsOnItsWay() {
        delayedUntil = inFlightUntil = workElsewhereUntil = 3_000;

        assertThat(endOf(waiting)).isEqualTo(HEAD_START);
    }

    @Test
    void aLaterPollWaitsLongerIfItsQueueWasNotLongPolled() {
        assertThat(endOf(poll(CONSUMED))).isEqualTo(SHORT_WAIT);
        assertThat(endOf(poll(POLLED))).isEqualTo(SHORT_WAIT);
        assertThat(endOf(poll(OTHER))).isEqualTo(LONG_WAIT);
    }

    @Test
    void aLaterPollWaitsForADelayedMessageOnlyIfThatComesInTime() {
        delayedUntil = 15_000;
        assertThat(List.of(CONSUMED, POLLED, OTHER)).allMatch(queue -> endOf(poll(queue)) > delayedUntil);

        delayedUntil = 60_000;
        assertThat(endOf(poll(CONSUMED))).isEqualTo(SHORT_WAIT);
    }

    @Test
    void aFailedMessageHoldsUpAConsumerOnlyIfItReturnsSoon() {
        inFlightUntil = 2_000;
        assertThat(endOf(poll(CONSUMED))).isGreaterThan(inFlightUntil);

        inFlightUntil = 10_000;
        assertThat(endOf(poll(CONSUMED))).isEqualTo(SHORT_WAIT);
        assertThat(endOf(poll(POLLED))).isEqualTo(SHORT_WAIT);
        assertThat(endOf(poll(OTHER))).isGreaterThan(inFlightUntil);
    }

    @Test
    void workElsewhereCountsLessTheMoreTheQueueLooksLikeAConsumers() {
        workElsewhereUntil = 2_000;
        assertThat(endOf(poll(POLLED))).isGreaterThan(workElsewhereUntil).isLessThan(LONG_WAIT);

        workElsewhereUntil = NEVER;
        assertThat(endOf(poll(CONSUMED))).isEqualTo(SHORT_WAIT);
        assertThat(endOf(poll(POLLED))).isBetween(LONG_WAIT, LONG_WAIT + SHORT_WAIT);
        assertThat(endOf(poll(OTHER))).isEqualTo(NEVER);
    }

    /** When a poll that is first seen at the teardown's start is ended. */
    private long endOf(Receive poll) {
        Teardown teardown = new Teardown(0, List.of(waiting), Set.of(PollHistory.key(poll(POLLED))));
        for (long now = 0; now < WAIT; now += STEP) {
            if (!teardown.toEnd(now, List.of(poll), outlookAt(now)).isEmpty()) {
                return now;
            }
        }
        return NEVER;
    }

    private Teardown.Outlook outlookAt(long now) {
        return new Teardown.Outlook() {
            @Override
            public boolean hasDelayedDue(Receive poll, long millis) {
                return delayedUntil > now && delayedUntil <= now + millis;
            }

            @Override
            public boolean hasInFlightDue(Receive poll, long millis) {
                return inFlightUntil > now && inFlightUntil <= now + millis;
            }

            @Override
            public boolean hasWorkElsewhere(Receive poll) {
                return workElsewhereUntil > now;
            }
        };
    }

    private static Receive poll(Queue queue) {
        return new Receive(queue, queue.primary(), 1, 30_000, WAIT, () -> true, null);
    }
}
