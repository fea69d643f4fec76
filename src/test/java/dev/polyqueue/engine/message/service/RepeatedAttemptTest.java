package dev.polyqueue.engine.message.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.store.Attempt;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A FIFO receive repeats an attempt, and the commits that hide its messages again are slow. */
class RepeatedAttemptTest {

    private static final long TIMEOUT = 4_000;

    private final TestClock clock = new TestClock();
    private final ClockRegistry clocks = new ClockRegistry(clock);
    private final MessageStore store = mock(MessageStore.class);
    private final ReceiverRegistry receivers = mock(ReceiverRegistry.class);
    private final MessageService messages = new MessageService(
            store,
            mock(DeliveryStore.class),
            receivers,
            List.of(),
            mock(QueueCache.class),
            clocks,
            new MessageObserver() {},
            Runnable::run);
    private final Queue queue = fifo(PlainQueue.of(1, "orders.fifo"));
    private final List<Delivery> earlier = List.of(mock(Delivery.class));
    private final List<Long> timeouts = new ArrayList<>();
    private long hiddenUntil = Long.MAX_VALUE;

    @Test
    void aRepetitionThatHasLostLittleIsHandedOut() {
        assertThat(repeat(400)).isCompletedWithValue(earlier);
        assertThat(timeouts).containsExactly(TIMEOUT);
    }

    @Test
    void aFrozenClockLosesNothing() {
        clocks.freeze(queue.account());

        assertThat(repeat(6_000)).isCompletedWithValue(earlier);
    }

    @Test
    void aLateRepetitionIsRenewed() {
        assertThat(repeat(3_000, 0)).isCompletedWithValue(earlier);
        assertThat(hiddenUntil - clock.now()).isEqualTo(TIMEOUT);
    }

    @Test
    void messagesThatAnotherConsumerMayHaveAreNotHandedOut() {
        when(receivers.claimOrWait(any())).thenReturn(CompletableFuture.completedFuture(List.of()));

        assertThat(repeat(6_000, 0)).isCompletedWithValue(List.of());
    }

    @Test
    void onADatabaseThatStaysSlowTheThirdTryAddsTheLostTime() {
        assertThat(repeat(2_000, 2_000, 2_000)).isCompletedWithValue(earlier);
        assertThat(hiddenUntil - clock.now()).isEqualTo(TIMEOUT);
    }

    @Test
    void afterThreeLateTriesTheClientIsThrottled() {
        assertThat(repeat(1_000, 1_000, 3_000))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(OverloadedException.class);
    }

    private CompletableFuture<List<Delivery>> repeat(long... commitMillis) {
        when(store.repeatAttempt(any(), any(), any(), anyLong())).thenAnswer(call -> {
            Attempt attempt = hiddenUntil <= clock.now() ? new Attempt.Fresh() : new Attempt.Repeated(earlier);
            long timeout = call.getArgument(3);
            hiddenUntil = clock.now() + timeout;
            clock.pass(commitMillis[timeouts.size()]);
            timeouts.add(timeout);
            return CompletableFuture.completedFuture(attempt);
        });
        return messages.receive(new Receive(queue, queue.primary(), 1, TIMEOUT, 0, () -> true, "attempt"));
    }

    private static Queue fifo(Queue plain) {
        return new Queue(
                plain.id(), plain.key(), QueueKind.FIFO, plain.definition(), List.of(plain.primary()), 0, 0, 1);
    }
}
