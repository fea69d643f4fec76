package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.QueueVariant.Route;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.resilience.Breakpoint;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The confirmation of a last attempt halts, with the message's row locked. */
@UsesExclusiveServer
class SlowConfirmationIT {

    private static final long TIMEOUT_MILLIS = 60_000;

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final EngineFixture engine = new EngineFixture(server);
    private final AtomicBoolean gaveUp = new AtomicBoolean();

    @ParameterizedTest
    @CsvSource({"SQS,", "SQS_FAIR,", "SQS_FIFO,", "SQS_FIFO,attempt", "OCI,", "OCI_FIFO,", "MNS,", "MNS_FIFO,"})
    void aMessageCanBeReleasedAsSoonAsItIsReceived(QueueVariant variant, @Nullable String attemptId) {
        Queue queue = withMessage(variant);
        CompletableFuture<List<Delivery>> response;
        try (Breakpoint confirmation = haltConfirmation(queue)) {
            response = receive(queue, TIMEOUT_MILLIS, attemptId);
            confirmation.awaitHit();
            assertThat(response).isNotDone();
        }
        assertThat(bodies(get(response))).containsExactly("a");

        server.bean(BulkTaskService.class)
                .apply(queue, queue.primary(), BulkAction.RELEASE, engine.positions(queue, queue.primary()));

        assertThat(engine.receive(queue, 1)).extracting(Delivery::receiveCount).containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource({"SQS,", "SQS_FIFO,attempt"})
    void aConsumerThatLeavesDuringTheConfirmationUsesNoAttempt(QueueVariant variant, @Nullable String attemptId) {
        Queue queue = withMessage(variant);
        CompletableFuture<List<Delivery>> response;
        try (Breakpoint confirmation = haltConfirmation(queue)) {
            response = receive(queue, TIMEOUT_MILLIS, attemptId);
            confirmation.awaitHit();
            gaveUp.set(true);
        }

        assertThat(get(response)).isEmpty();
        assertThat(get(engine.receiving(queue, 1, TIMEOUT_MILLIS, 20_000)))
                .extracting(Delivery::receiveCount)
                .containsExactly(1);
    }

    @Test
    void aStalledConfirmationDoesNotUseUpTheTimeout() {
        Queue queue = withMessage(QueueVariant.SQS);
        try (Breakpoint confirmation = haltConfirmation(queue)) {
            Delivery received = get(receive(queue, 2_500, null)).getFirst();

            assertThat(engine.clock.now()).isLessThan(received.receipt().visibleAt());
            confirmation.awaitHit();
        }
    }

    private Queue withMessage(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        variant.send(engine, route.source(), "a");
        return route.source();
    }

    private Breakpoint haltConfirmation(Queue queue) {
        return new Breakpoint(
                server.database(),
                queue.isFifo() ? "UPDATE ON fifo_delivery" : "UPDATE ON delivery",
                "OLD.unconfirmed AND NOT NEW.unconfirmed AND OLD.queue_id = " + queue.id());
    }

    private CompletableFuture<List<Delivery>> receive(Queue queue, long timeoutMillis, @Nullable String attemptId) {
        Caller caller = new Caller() {
            @Override
            public boolean isConnected() {
                return !gaveUp.get();
            }

            @Override
            public boolean hasGivenUp() {
                return gaveUp.get();
            }
        };
        return engine.messages.receive(new Receive(queue, queue.primary(), 1, timeoutMillis, 0, caller, attemptId));
    }
}
