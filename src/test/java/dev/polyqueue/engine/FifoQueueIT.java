package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The engine on FIFO queues, case by case as SQS contract 5.9 and 5.10 list them. */
class FifoQueueIT {

    private static EngineFixture engine;

    @BeforeAll
    static void start() {
        engine = EngineFixture.withClock();
    }

    @Test
    void messageGroupsKeepTheirOrderAndWaitForMessagesInFlight() {
        Queue queue = engine.fifo();
        send(queue, "g", "a", "b", "c");
        send(queue, "h", "x");

        List<Delivery> first = engine.receive(queue, 2);
        assertThat(bodies(first)).containsExactly("a", "b");
        assertThat(bodies(engine.receive(queue, 10))).containsExactly("x");
        send(queue, "g", "d");
        assertThat(engine.receive(queue, 10)).isEmpty();
        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(2, 3, 0));

        engine.delete(queue, first.get(0).receipt(), ReceiptRule.IN_FLIGHT);
        assertThat(engine.receive(queue, 10)).isEmpty();
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 10, 30_000, 600_000);
        engine.delete(queue, first.get(1).receipt(), ReceiptRule.IN_FLIGHT);
        assertThat(bodies(get(waiting))).containsExactly("c", "d");
    }

    @Test
    void aMessageGroupIsDeliveredUpToItsFirstMessageInFlight() {
        Queue queue = engine.fifo();
        send(queue, "g", "a", "b", "c");
        List<Delivery> taken = engine.receive(queue, 10);
        engine.change(queue, taken.get(1).receipt(), 300_000, ReceiptRule.IN_FLIGHT);
        engine.clock.advance(Duration.ofSeconds(31));

        assertThat(bodies(engine.receive(queue, 10))).containsExactly("a");
    }

    @Test
    void aReturnedMessageIsDeliveredThoughTheNextOneIsInFlight() {
        Queue queue = engine.fifo();
        send(queue, "g", "a", "b", "c");
        List<Delivery> taken = engine.receive(queue, 2);
        engine.change(queue, taken.get(0).receipt(), 0, ReceiptRule.IN_FLIGHT);
        assertThat(bodies(engine.receive(queue, 10))).containsExactly("a");
    }

    @Test
    void receiptHandlesAreRefusedAfterTheVisibilityTimeout() {
        Queue queue = engine.fifo();
        send(queue, "g", "a");
        Delivery old = engine.receive(queue, 1).get(0);
        engine.clock.advance(Duration.ofSeconds(31));
        assertThat(engine.delete(queue, old.receipt(), ReceiptRule.IN_FLIGHT)).isEqualTo(Outcome.STALE);
        Delivery again = engine.receive(queue, 1).get(0);
        assertThat(engine.delete(queue, old.receipt(), ReceiptRule.IN_FLIGHT)).isEqualTo(Outcome.STALE);
        engine.change(queue, again.receipt(), 120_000, ReceiptRule.IN_FLIGHT);
        engine.clock.advance(Duration.ofSeconds(60));
        assertThat(engine.delete(queue, again.receipt(), ReceiptRule.IN_FLIGHT)).isEqualTo(Outcome.DONE);
        assertThat(engine.delete(queue, again.receipt(), ReceiptRule.IN_FLIGHT)).isEqualTo(Outcome.GONE);
    }

    @Test
    void aReceiveTakesAllItCanFromOneMessageGroupBeforeTheNext() {
        Queue queue = engine.fifo();
        send(queue, "g1", "g1-m1", "g1-m2", "g1-m3");
        send(queue, "g2", "g2-m1", "g2-m2");
        assertThat(bodies(engine.receive(queue, 4))).containsExactly("g1-m1", "g1-m2", "g1-m3", "g2-m1");
    }

    @Test
    void duplicatesAreDetectedForFiveMinutesEvenAfterADelete() {
        Queue queue = engine.fifo();
        SentMessage original = engine.sendFifo(queue, "g", "d", "a");
        Delivery delivery = engine.receive(queue, 1).get(0);
        engine.delete(queue, delivery.receipt(), ReceiptRule.IN_FLIGHT);

        SentMessage duplicate = engine.sendFifo(queue, "other", "d", "b");
        assertThat(duplicate.duplicate()).isTrue();
        assertThat(duplicate.id()).isEqualTo(original.id());
        assertThat(duplicate.sequence()).isEqualTo(original.sequence());
        assertThat(engine.receive(queue, 1)).isEmpty();

        engine.clock.advance(Duration.ofMinutes(5).plusSeconds(1));
        assertThat(engine.sendFifo(queue, "g", "d", "c").duplicate()).isFalse();
        assertThat(bodies(engine.receive(queue, 1))).containsExactly("c");

        Queue purged = engine.queues.purge(queue.key()).orElseThrow();
        assertThat(engine.sendFifo(purged, "g", "d", "e").duplicate()).isFalse();
    }

    @Test
    void duplicatesWithinABatchAreDetected() {
        Queue queue = engine.fifo();
        NewMessage message = NewMessage.fifo(bytes("a"), Attributes.NONE, 0, "g", "d");
        List<SentMessage> sent = get(engine.messages.send(queue, List.of(message, message)));
        assertThat(sent.get(0).duplicate()).isFalse();
        assertThat(sent.get(1).duplicate()).isTrue();
        assertThat(sent.get(1).id()).isEqualTo(sent.get(0).id());
        assertThat(engine.receive(queue, 10)).hasSize(1);
    }

    @Test
    void aMessageGroupContinuesWhenItsFirstMessageIsDeadLettered() {
        Queue target = engine.fifo();
        Queue queue = engine.create(
                Provider.AWS,
                QueueKind.FIFO,
                settings -> PlainQueue.withRedrive(new Redrive(target.key().name(), 1)));
        send(queue, "g", "a", "b");
        long id = engine.receive(queue, 1).get(0).message().id();
        engine.clock.advance(Duration.ofSeconds(31));

        assertThat(bodies(engine.receive(queue, 1))).containsExactly("b");

        Delivery dead = engine.receive(target, 1).get(0);
        assertThat(dead.message().id()).isEqualTo(id);
        assertThat(dead.message().messageGroup()).isEqualTo("g");
        assertThat(dead.receiveCount()).isEqualTo(2);
        assertThat(dead.message().deadLetterSource()).isEqualTo(queue.key().name());
    }

    @Test
    void aReceiveFindsAMessageBehindMoreBlockedGroupsThanOneClaimLocks() throws SQLException {
        Queue target = engine.fifo();
        Queue queue = engine.create(
                Provider.AWS,
                QueueKind.FIFO,
                settings -> PlainQueue.withRedrive(new Redrive(target.key().name(), 1)));
        get(engine.messages.send(
                queue,
                IntStream.range(0, 300)
                        .mapToObj(i ->
                                NewMessage.fifo(EngineFixture.bytes("poison"), Attributes.NONE, 0, "g" + i, "d" + i))
                        .toList()));
        assertThat(engine.receive(queue, 150)).hasSize(150);
        assertThat(engine.receive(queue, 150)).hasSize(150);
        engine.clock.advance(Duration.ofMinutes(1));
        send(queue, "last", "behind");
        engine.clock.advance(Duration.ofMillis(1)); // a group that has had its turn goes behind older ones only

        try (Connection other = TestServer.shared().database().connect();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute(
                    "SELECT FROM active_consumer_group WHERE queue_id = %d FOR UPDATE".formatted(target.id()));

            assertThat(bodies(engine.receive(queue, 1))).containsExactly("behind");
            assertThat(engine.receive(queue, 1)).isEmpty();
        }
    }

    @Test
    void aChangedDelayAppliesToFifoMessagesThatAreAlreadyDelayed() {
        Queue queue =
                engine.create(Provider.AWS, QueueKind.FIFO, settings -> PlainQueue.withDelay(Duration.ofMinutes(10)));
        get(engine.messages.send(
                queue, List.of(NewMessage.fifo(bytes("a"), Attributes.NONE, 600_000, "g", "delayed"))));
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 1, 30_000, 600_000);
        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(0, 0, 1));

        engine.queues.change(
                queue.key(),
                definition -> new QueueDefinition(
                        PlainQueue.withDelay(Duration.ZERO), definition.attributes(), definition.tags()));

        assertThat(bodies(get(waiting))).containsExactly("a");
    }

    @Test
    void aReceiveWithTheSameAttemptIdReturnsTheSameMessages() {
        Queue queue = engine.fifo();
        send(queue, "g", "a", "b", "c");
        List<Delivery> first = attempt(queue, "try-1");
        assertThat(bodies(first)).containsExactly("a", "b");
        engine.clock.advance(Duration.ofSeconds(20));

        List<Delivery> again = attempt(queue, "try-1");

        assertThat(again)
                .extracting(Delivery::receipt)
                .isEqualTo(first.stream().map(Delivery::receipt).toList());
        assertThat(bodies(again)).containsExactly("a", "b");
        engine.clock.advance(Duration.ofSeconds(20)); // the first timeout is over, the renewed one is not
        assertThat(attempt(queue, "try-2")).isEmpty();
        assertThat(attempt(queue, "try-1"))
                .extracting(Delivery::receipt)
                .isEqualTo(first.stream().map(Delivery::receipt).toList());

        assertThat(engine.delete(queue, first.get(0).receipt(), ReceiptRule.IN_FLIGHT))
                .isEqualTo(Outcome.DONE);
        assertThatThrownBy(() -> attempt(queue, "try-1")).hasRootCauseInstanceOf(AttemptNotRepeatableException.class);
        engine.clock.advance(Duration.ofSeconds(31));
        assertThat(bodies(attempt(queue, "try-1"))).containsExactly("b", "c");
    }

    private static List<Delivery> attempt(Queue queue, String attemptId) {
        return get(engine.messages.receive(new Receive(queue, queue.primary(), 2, 30_000, 0, () -> true, attemptId)));
    }

    @Test
    void expiredMessagesDoNotBlockTheirMessageGroup() {
        Queue queue = engine.fifo();
        send(queue, "g", "old");
        engine.clock.advance(Duration.ofDays(3));
        // The background expiry would lock the group once it has been ready for a whole retention period
        assertThat(bodies(engine.receive(queue, 1))).containsExactly("old");
        engine.clock.advance(Duration.ofDays(2));
        send(queue, "g", "new");
        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(1, 0, 0));
        assertThat(bodies(engine.receive(queue, 10))).containsExactly("new");
    }

    @Test
    void peekingShowsTheMessagesThatTheNextReceiveReturns() {
        Queue queue = engine.fifo();
        send(queue, "g", "a", "b", "c");
        send(queue, "h", "x");
        engine.clock.advance(Duration.ofMillis(1)); // a group that has had its turn goes behind older ones only
        engine.change(queue, engine.receive(queue, 2).get(0).receipt(), 0, ReceiptRule.IN_FLIGHT);
        assertThat(engine.queries.peek(queue, queue.primary(), 10))
                .extracting(peeked -> new String(peeked.message().body(), java.nio.charset.StandardCharsets.UTF_8))
                .containsExactly("x", "a");
        assertThat(bodies(engine.receive(queue, 10))).containsExactly("x", "a");
    }

    private static void send(Queue queue, String group, String... bodies) {
        Stream.of(bodies).forEach(body -> engine.sendFifo(queue, group, queue.id() + body, body));
    }

    @Test
    void sequenceNumbersGrowAfterAMessageGroupWasEmptiedThroughAServerWhoseClockIsAhead() {
        Queue queue = engine.fifo();
        send(queue, "g", "a");
        TestServer.shared()
                .database()
                .jdbc()
                .update(
                        "UPDATE fifo_delivery SET sequence = sequence + 1000000000000 WHERE consumer_group_id = ?",
                        queue.primary().id());
        Delivery ahead = engine.receive(queue, 1).get(0);
        engine.delete(queue, ahead.receipt(), ReceiptRule.IN_FLIGHT);

        assertThat(engine.sendFifo(queue, "g", "b", "b").sequence())
                .isGreaterThan(ahead.message().sequence());
    }
}
