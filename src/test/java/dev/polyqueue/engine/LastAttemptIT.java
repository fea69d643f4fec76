package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.QueueVariant.Route;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One server claims a message's only attempt, and another meets the message after the visibility timeout. */
@Slow
@UsesServerPair
class LastAttemptIT {

    private static final long TIMEOUT_MILLIS = 300;

    private final EngineFixture claiming = new EngineFixture(ServerPair.first());
    private final EngineFixture other = new EngineFixture(ServerPair.second());

    @ParameterizedTest
    @EnumSource
    void aMessageThatNobodySawIsNoDeadLetter(QueueVariant variant) {
        Route route = withMessage(variant);

        assertThat(receiveDuringStall(route, true)).isEmpty();

        assertThat(get(other.receiving(route.source(), 1, 30_000, 20_000)))
                .extracting(Delivery::receiveCount)
                .containsExactly(1);
        assertThat(deadLetters(route)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aConsumerThatWaitsGetsTheAttempt(QueueVariant variant) {
        Route route = withMessage(variant);
        long start = claiming.clock.now();

        List<Delivery> received = receiveDuringStall(route, false);

        assertThat(received).extracting(Delivery::receiveCount).containsExactly(1);
        assertThat(received.getFirst().receipt().receivedAt()).isGreaterThan(start + TIMEOUT_MILLIS);
    }

    @Test
    void aMessageGroupWaitsForTheTakeBack() {
        Route route = withMessage(QueueVariant.SQS_FIFO);
        claiming.sendFifo(route.source(), "a", "b", "b");

        assertThat(receiveDuringStall(route, true)).isEmpty();

        assertThat(bodies(get(other.receiving(route.source(), 2, 30_000, 20_000))))
                .containsExactly("a", "b");
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatWasHandedOutIsADeadLetterAtOnce(QueueVariant variant) {
        assertDeadLetterAfterReceive(withMessage(variant), null);
    }

    @Test
    void aMessageThatWasHandedOutWithAnAttemptIdIsADeadLetterAtOnce() {
        assertDeadLetterAfterReceive(withMessage(QueueVariant.SQS_FIFO), "attempt");
    }

    private void assertDeadLetterAfterReceive(Route route, @Nullable String attemptId) {
        Queue queue = route.source();
        Receive receive = new Receive(queue, queue.primary(), 1, TIMEOUT_MILLIS, 0, () -> true, attemptId);
        long visibleAt =
                get(claiming.messages.receive(receive)).getFirst().receipt().visibleAt();
        get(claiming.messages.awaitWrites(queue));
        await().until(() -> other.clock.now() > visibleAt);

        assertThat(other.receive(queue, 1)).isEmpty();

        // Well within the time for which an unconfirmed receive is waited for
        assertThat(get(other.messages.receive(
                        new Receive(route.target(), route.deadLetters(), 1, 30_000, 15_000, () -> true, null))))
                .hasSize(1);
    }

    private Route withMessage(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(claiming);
        variant.send(claiming, route.source(), "a");
        return route;
    }

    /** Has the other server look for dead letters in all ways, and returns what arrives. */
    private List<Delivery> deadLetters(Route route) {
        assertThat(other.receive(route.source(), 1)).isEmpty();
        get(other.messages.moveDueDeadLetters(route.source()));
        return other.receive(route.target(), route.deadLetters(), 1);
    }

    /**
     * Halts the first server between a claim's commit and its response, until the visibility timeout has ended. That is
     * what the other server finds after a stalled commit, and it must make no dead letter.
     */
    private List<Delivery> receiveDuringStall(Route route, boolean hangsUp) {
        Queue queue = route.source();
        CompletableFuture<Long> committed = new CompletableFuture<>();
        CompletableFuture<Boolean> gaveUp = new CompletableFuture<>();
        Caller caller = new Caller() {
            @Override
            public boolean isConnected() {
                return !gaveUp.getNow(false);
            }

            @Override
            public boolean hasGivenUp() {
                committed.complete(claiming.clock.now());
                return gaveUp.join();
            }
        };
        CompletableFuture<List<Delivery>> response = Background.call(() -> get(claiming.messages.receive(
                new Receive(queue, queue.primary(), 1, TIMEOUT_MILLIS, 20_000, caller, null))));
        try {
            long visibleAt = get(committed) + TIMEOUT_MILLIS;
            await().until(() -> claiming.clock.now() > visibleAt && other.clock.now() > visibleAt);
            assertThat(deadLetters(route)).isEmpty();
        } finally {
            gaveUp.complete(hangsUp);
        }
        return get(response);
    }
}
