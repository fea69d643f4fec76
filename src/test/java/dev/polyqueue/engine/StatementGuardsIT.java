package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.QueueVariant.Route;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Conditions in the engine's statements that matter only in rare situations, which no conformance test reaches. */
class StatementGuardsIT {

    /** Their names have the same hash. */
    private static final Channel FIRST = new Channel("first", 7);

    private static final Channel SECOND = new Channel("second", 7);

    private final TestServer server = TestServer.shared();
    private final EngineFixture engine = EngineFixture.withClock();

    @Test
    void oneTransactionStoresAMessageForAllConsumerGroups() {
        Queue queue = engine.addGroup(
                        engine.channelled(0), new ConsumerGroupDraft("billing", true, ConsumerGroupDefinition.ALL))
                .orElseThrow();

        engine.send(queue, "shared".repeat(1_000));

        List<String> writers = Stream.of("delivery", "payload")
                .map(table -> "SELECT xmin::text FROM " + table + " WHERE queue_id = " + queue.id())
                .flatMap(query -> server.database().jdbc().queryForList(query, String.class).stream())
                .toList();
        assertThat(writers).hasSize(3).containsOnly(writers.get(0));
    }

    @ParameterizedTest
    @EnumSource
    void aReceiveFromAChannelLeavesOneThatSharesItsBucket(QueueKind kind) {
        Queue queue = withBothChannels(kind);

        Receive receive =
                new Receive(queue, queue.primary(), SECOND, 10, Receive.ANY_SIZE, 30_000, 0, () -> true, null);

        assertThat(bodies(get(engine.messages.receive(receive)))).containsExactly("second");
    }

    @ParameterizedTest
    @EnumSource
    void aPurgeOfAChannelLeavesOneThatSharesItsBucket(QueueKind kind) {
        Queue queue = withBothChannels(kind);

        engine.messages.purge(queue, List.of(queue.primary()), List.of(FIRST));

        assertThat(bodies(engine.receive(queue, 10))).containsExactly("second");
    }

    private Queue withBothChannels(QueueKind kind) {
        Queue queue = engine.channelled(kind, 0);
        for (Channel channel : List.of(FIRST, SECOND)) {
            byte[] body = bytes(channel.name());
            NewMessage message = queue.isFifo()
                    ? NewMessage.inFifoChannel(body, Attributes.NONE, channel, "same")
                    : NewMessage.inChannel(body, Attributes.NONE, channel);
            get(engine.messages.send(queue, List.of(message)));
        }
        return queue;
    }

    @Test
    void aServerThatHasMissedAPurgeMakesNoDeadLetterOfAPurgedMessage() {
        Route route = QueueVariant.MNS.createWithDeadLetters(engine);
        Queue source = route.source();
        QueueVariant.MNS.send(engine, source, "purged");
        engine.receive(source, 1);
        // Only the first half of a purge, so that the server still knows the old consumer group
        server.database().jdbc().update("DELETE FROM active_consumer_group WHERE queue_id = ?", source.id());
        engine.clock.advance(Duration.ofMinutes(1));

        assertThat(get(engine.messages.moveDueDeadLetters(source))).isZero();
        assertThat(engine.positions(route.target(), route.deadLetters())).isEmpty();
        engine.queues.delete(source.key());
    }

    @ParameterizedTest
    @EnumSource(names = {"OCI", "OCI_FIFO"})
    void aDeadLetterThatIsInFlightDoesNotReturnToItsConsumerGroup(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        Queue queue = route.source();
        variant.send(engine, queue, "dead");
        get(engine.receiving(queue, 1, 0, 0));
        await().until(() -> engine.receive(queue, 1).isEmpty()
                && !engine.receive(queue, route.deadLetters(), 1).isEmpty());
        List<MessagePosition> inFlight = engine.positions(queue, route.deadLetters());

        BulkResult result =
                server.bean(BulkTaskService.class).apply(queue, route.deadLetters(), BulkAction.REDRIVE, inFlight);

        assertThat(result).isEqualTo(new BulkResult(0, 1, 0));
        assertThat(engine.receive(queue, 1)).isEmpty();
    }

    @Test
    void aNewDelayLeavesAFifoMessageInFlight() {
        Queue queue = engine.fifo();
        engine.sendFifo(queue, "g", "held", "held");
        Receipt receipt = engine.receive(queue, 1).get(0).receipt();

        Queue delayed = engine.queues
                .change(queue.key(), old -> old.withSettings(PlainQueue.withDelay(Duration.ofSeconds(1))))
                .orElseThrow();
        engine.clock.advance(Duration.ofSeconds(2));

        assertThat(engine.receive(delayed, 1)).isEmpty();
        assertThat(engine.delete(delayed, receipt, ReceiptRule.IN_FLIGHT)).isEqualTo(Settled.Outcome.DONE);
    }

    /** A server whose clock is behind would otherwise number a message below one that a consumer has seen. */
    @Test
    void aMessageGroupRemembersItsHighestSequenceNumberWhenItStartsAgain() {
        Queue queue = engine.fifo();
        long seen = engine.sendFifo(queue, "g", "first", "first").sequence();
        engine.delete(queue, engine.receive(queue, 1).get(0).receipt(), ReceiptRule.IN_FLIGHT);

        engine.sendFifo(queue, "g", "second", "second");

        assertThat(server.database()
                        .jdbc()
                        .queryForObject(
                                "SELECT last_sequence FROM fifo_message_group WHERE queue_id = ?",
                                Long.class,
                                queue.id()))
                .isEqualTo(seen);
    }
}
