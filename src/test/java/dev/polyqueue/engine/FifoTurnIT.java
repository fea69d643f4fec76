package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Receives from a FIFO message group that another server is sending to. */
class FifoTurnIT {

    private final EngineFixture engine = EngineFixture.withClock();

    @ParameterizedTest
    @CsvSource({"SQS_FIFO,", "MNS_FIFO,", "OCI_FIFO,", "OCI_FIFO, busy"})
    void aReceiveGetsItsTurnAfterTheOtherServersCommit(QueueVariant variant, @Nullable String channel) {
        // A receive waits only for the lock timeout, which a busy machine can miss.
        await().untilAsserted(() -> {
            Queue queue = variant.create(engine);
            variant.send(engine, queue, "busy");
            try (HeldLock sender = sending(queue, "busy")) {
                CompletableFuture<List<Delivery>> received = receive(queue, channel);
                assertThat(sender.block(received::join)).isNotDone();

                sender.commit();

                assertThat(bodies(get(received))).containsExactly("busy");
            }
        });
    }

    @Test
    void aServerThatFreezesInASendBlocksOnlyItsMessageGroup() {
        Queue queue = engine.fifo();
        engine.sendFifo(queue, "other", "other", "other");
        engine.receive(queue, 1);
        engine.sendFifo(queue, "busy", "busy", "busy");

        try (HeldLock frozen = sending(queue, "busy")) {
            assertThat(engine.receive(queue, 1)).isEmpty();
            engine.clock.advance(Duration.ofMinutes(1));
            assertThat(bodies(engine.receive(queue, 1))).containsExactly("other");
        }
    }

    private CompletableFuture<List<Delivery>> receive(Queue queue, @Nullable String channel) {
        Channel only = channel == null ? null : Channel.named(channel);
        return engine.messages.receive(
                new Receive(queue, queue.primary(), only, 1, Receive.ANY_SIZE, 30_000, 0, () -> true, null));
    }

    /** Takes the locks of a send. */
    private static HeldLock sending(Queue queue, String messageGroup) {
        String rows = " WHERE queue_id = " + queue.id() + " AND consumer_group_id = "
                + queue.primary().id();
        HeldLock lock = HeldLock.on(TestServer.shared().database(), "active_consumer_group" + rows);
        lock.execute("SELECT FROM fifo_message_group" + rows + " AND message_group = '" + messageGroup + "' FOR SHARE");
        return lock;
    }
}
