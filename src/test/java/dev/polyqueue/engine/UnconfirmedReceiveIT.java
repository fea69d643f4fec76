package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.QueueVariant.Route;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Last attempts of a standard queue that were claimed, but are not confirmed yet. */
class UnconfirmedReceiveIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final EngineFixture engine = EngineFixture.withClock();

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FAIR", "OCI", "OCI_CHANNEL", "MNS"})
    void anyNumberOfWaitingDeadLettersHoldsUpNoOtherMessage(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        Queue queue = route.source();
        int count = ClaimResult.MAX_REMOVALS + 10;
        get(engine.messages.send(queue, Collections.nCopies(count, variant.message("exhausted"))));
        assertThat(claimWithoutConfirming(queue, count)).hasSize(count);
        engine.clock.advance(TIMEOUT.multipliedBy(2));
        variant.send(engine, queue, "fresh");

        assertThat(bodies(engine.receive(queue, 1))).containsExactly("fresh");

        assertThat(engine.receive(route.target(), route.deadLetters(), 1)).isEmpty();
    }

    @Test
    void aConfirmationThatMeetsALockIsRepeated() {
        Route route = QueueVariant.SQS.createWithDeadLetters(engine);
        Queue queue = route.source();
        engine.send(queue, "a");
        List<Delivery> claimed = claimWithoutConfirming(queue, 1);
        TestDatabase database = TestServer.shared().database();
        String unconfirmed = "delivery WHERE unconfirmed AND queue_id = " + queue.id();

        try (HeldLock _ = HeldLock.on(database, unconfirmed)) {
            get(TestServer.shared().bean(MessageStore.class).confirm(queue, claimed, 0));
            get(engine.messages.awaitWrites(queue));
        }

        await().until(() ->
                database.jdbc().queryForList("SELECT 1 FROM " + unconfirmed).isEmpty());
        engine.clock.advance(TIMEOUT);
        assertThat(engine.receive(queue, 1)).isEmpty();
        assertThat(bodies(engine.receive(route.target(), 1))).containsExactly("a");
    }

    private static List<Delivery> claimWithoutConfirming(Queue queue, int limit) {
        ClaimRequest request = new ClaimRequest(
                queue,
                queue.primary(),
                null,
                false,
                new int[] {limit},
                List.of("consumer"),
                Receive.ANY_SIZE,
                TIMEOUT.toMillis(),
                0,
                ClaimRequest.ANY_RECEIVES);
        DeliveryStore store = TestServer.shared().bean(DeliveryStore.class);
        return get(store.claim(queue, queue.primary(), () -> request, result -> {}))
                .deliveriesByReceiver()
                .getFirst();
    }
}
