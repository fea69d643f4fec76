package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.queue.Pause;
import dev.polyqueue.engine.queue.PauseService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of claim obeys a pause. */
class PausedClaimsIT {

    private final EngineFixture engine = EngineFixture.withClock();
    private final PauseService pauses = TestServer.shared().bean(PauseService.class);

    @ParameterizedTest
    @EnumSource
    void aPauseHoldsBackDeliveriesButNoSendsOrSettlementsAndUsesNoAttempt(QueueVariant variant) {
        Queue queue = variant.create(engine);
        variant.send(engine, queue, "held");
        Delivery held = engine.receive(queue, 1).getFirst();

        Queue paused = pause(queue, Pause.UNTIL_RESUMED);
        variant.send(engine, paused, "waiting");
        engine.clock.advance(Duration.ofSeconds(10));

        assertThat(engine.receive(paused, 10)).isEmpty();
        assertThat(engine.delete(paused, held.receipt(), ReceiptRule.IN_FLIGHT)).isEqualTo(Settled.DONE.outcome());
        List<Delivery> resumed = engine.receive(pause(queue, Pause.NONE), 10);
        assertThat(bodies(resumed)).containsExactly("waiting");
        assertThat(resumed.getFirst().receipt().receiveCount()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void aLongPollWaitsUntilATimedPauseEndsAndThenFindsTheBacklog(QueueVariant variant) {
        Queue queue = variant.create(engine);
        variant.send(engine, queue, "old");
        engine.clock.advance(Duration.ofSeconds(10)); // so that it lies before the watermarks
        Queue paused = pause(queue, engine.clock.now() + 1_000);

        CompletableFuture<List<Delivery>> poll = engine.receiving(paused, 1, 30_000, Patience.MILLIS);
        get(TestServer.shared().bean(ReceiverRegistry.class).serve(queue.account()));
        assertThat(poll).isNotDone();

        engine.clock.release();
        assertThat(bodies(get(poll))).containsExactly("old");
        assertThat(engine.clock.now()).isGreaterThanOrEqualTo(paused.pausedUntil(paused.primary()));
    }

    @ParameterizedTest
    @EnumSource
    void aClaimWithAnOutdatedQueueObeysThePause(QueueVariant variant) {
        Queue outdated = variant.create(engine);
        variant.send(engine, outdated, "channel");
        pause(outdated, Pause.UNTIL_RESUMED);

        assertThat(engine.receive(outdated, 10)).isEmpty();
        if (variant == QueueVariant.OCI_CHANNEL || variant == QueueVariant.OCI_FIFO) {
            Channel named = Channel.named("channel");
            Receive filtered = new Receive(
                    outdated, outdated.primary(), named, 1, Receive.ANY_SIZE, 30_000, 0, () -> true, null, false);
            assertThat(get(engine.messages.receive(filtered))).isEmpty();
        }
    }

    private Queue pause(Queue queue, long until) {
        return pauses.set(queue.key(), new Pause(null, until));
    }
}
