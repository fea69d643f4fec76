package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.QueueVariant.Route;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.DeliveryAttempt.Evidence;
import dev.polyqueue.engine.message.DeliveryAttempt.Late;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.platform.metrics.MessageEventCounter;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What claims, settlements and moves write into a message's attempts, in every kind of queue. */
class AttemptsIT {

    private static final long TIMEOUT = 2_000;

    private final TestServer server = TestServer.shared();
    private final EngineFixture engine = EngineFixture.withClock();
    private final long start = engine.clock.now();

    private record Client(String address) implements Caller {
        @Override
        public boolean isConnected() {
            return true;
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachReceiveIsRecordedWithItsConsumerAndItsLastChange(QueueVariant variant) {
        Queue queue = withMessage(variant);
        assertThat(attempts(queue)).isEqualTo(Attempts.NONE);

        engine.change(queue, receive(queue, "first").receipt(), 0, rule(variant));
        Receipt receipt = receive(queue, "second").receipt();
        for (int heartbeat = 0; heartbeat < 3; heartbeat++) {
            advance(1_000);
            receipt = engine.change(queue, receipt, 5_000, rule(variant)).receipt();
        }
        advance(5_000);
        receive(queue, "third");

        assertThat(attempts(queue).entries())
                .containsExactly(
                        new DeliveryAttempt(1, start, "first", start, End.RELEASED, start, null, null),
                        new DeliveryAttempt(
                                2, start, "second", start + 8_000, End.TIMEOUT_CHANGED, start + 3_000, null, null),
                        DeliveryAttempt.received(3, start + 8_000, "third", start + 10_000));
    }

    @ParameterizedTest
    @EnumSource
    void receiversThatShareAClaimAreEachRecordedInTheirOwnMessages(QueueVariant variant) {
        Queue queue = variant.create(engine);
        List<String> names = List.of("first", "second", "third");
        List<CompletableFuture<List<Delivery>>> waiting = names.stream()
                .map(name -> engine.messages.receive(
                        new Receive(queue, queue.primary(), 1, TIMEOUT, 20_000, new Client(name), null)))
                .toList();
        assertThat(engine.receive(queue, 1)).isEmpty();

        get(engine.messages.send(
                queue, Stream.of("a", "b", "c").map(variant::message).toList()));

        assertThat(waiting)
                .extracting(each -> get(each)
                        .getFirst()
                        .message()
                        .attempts()
                        .latest()
                        .orElseThrow()
                        .consumer())
                .isEqualTo(names);
    }

    @ParameterizedTest
    @EnumSource
    void aTakeBackRemovesItsAttemptAndNoOther(QueueVariant variant) {
        Queue queue = withMessage(variant);
        takeBack(queue, receive(queue, "unseen"));
        assertThat(attempts(queue)).isEqualTo(Attempts.NONE);
        receive(queue, "seen");
        advance(TIMEOUT);
        Attempts before = attempts(queue);

        takeBack(queue, receive(queue, "unseen"));

        assertThat(attempts(queue)).isEqualTo(before).isNotEqualTo(Attempts.NONE);
    }

    @ParameterizedTest
    @EnumSource
    void whatTheServerOrAnOperatorDoesIsNotBlamedOnTheConsumer(QueueVariant variant) {
        Queue queue = withMessage(variant);
        engine.messages.release(queue, List.of(receive(queue, "cut off")), rule(variant), false);
        get(engine.messages.awaitWrites(queue));
        receive(queue, "stuck");
        server.bean(BulkTaskService.class)
                .apply(queue, queue.primary(), BulkAction.RELEASE, engine.positions(queue, queue.primary()));
        VisibilityChange lease =
                VisibilityChange.byServer(receive(queue, "trigger").receipt(), 9_000);
        get(engine.messages.changeVisibility(queue, List.of(lease), rule(variant)));

        assertThat(attempts(queue).entries())
                .extracting(DeliveryAttempt::end, DeliveryAttempt::hiddenUntil, DeliveryAttempt::evidence)
                .containsExactly(
                        tuple(End.UNDELIVERED, start, Evidence.NONE),
                        tuple(End.RELEASED_IN_CONSOLE, start, Evidence.NONE),
                        tuple(End.NONE, start + 9_000, Evidence.NONE));
    }

    @ParameterizedTest
    @EnumSource
    void lateSettlementsFollowADeadLetterEvenAfterItWasReceived(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        Receipt receipt = deadLetter(variant, route);

        Settled extension = engine.change(route.source(), receipt, 5_000, rule(variant));
        assertThat(failed(route).late()).isEqualTo(new Late(false, start + 9_000, start + TIMEOUT));
        assertThat(engine.receive(route.target(), route.deadLetters(), 1)).hasSize(1);
        List<Settled> deletes = get(engine.messages.delete(route.source(), List.of(receipt, receipt), rule(variant)));

        assertThat(extension).isEqualTo(Settled.GONE);
        assertThat(deletes).containsExactly(Settled.GONE, Settled.GONE);
        assertThat(lateDeletes(route.source())).isOne();
        assertThat(failed(route).late()).isEqualTo(new Late(true, start + 9_000, start + TIMEOUT));
        assertThat(attempts(route.target(), route.deadLetters())
                        .latest()
                        .orElseThrow()
                        .late())
                .isNull();
    }

    @ParameterizedTest
    @EnumSource
    void aFunctionsErrorFollowsADeadLetterAndARedriveStartsAfresh(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        Receipt receipt = deadLetter(variant, route);

        get(engine.messages.recordFailure(route.source(), List.of(receipt), "out of memory"));
        assertThat(failed(route).error()).isEqualTo("out of memory");
        server.bean(BulkTaskService.class)
                .apply(
                        route.target(),
                        route.deadLetters(),
                        BulkAction.REDRIVE,
                        engine.positions(route.target(), route.deadLetters()));

        assertThat(attempts(route.source())).isEqualTo(Attempts.NONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"MNS", "MNS_FIFO"})
    void aLateDeleteFollowsAnMnsDeadLetterIntoTheOtherKindOfQueue(QueueVariant variant) {
        boolean fromFifo = variant == QueueVariant.MNS_FIFO;
        Queue target = engine.mns(fromFifo ? QueueKind.STANDARD : QueueKind.FIFO, null);
        Queue source = engine.mns(
                fromFifo ? QueueKind.FIFO : QueueKind.STANDARD,
                new Redrive(target.key().name(), 1));
        Route route = new Route(source, target, target.primary());

        engine.delete(source, deadLetter(variant, route), ReceiptRule.ONCE);

        assertThat(failed(route).evidence()).isEqualTo(Evidence.LATE_DELETE);
    }

    @Test
    void aLateDeleteFindsAFifoDeadLetterWhoseSequenceNumberWasRaised() {
        Route route = QueueVariant.SQS_FIFO.createWithDeadLetters(engine);
        engine.sendFifo(route.source(), "group", "slow", "slow");
        engine.sendFifo(route.target(), "group", "direct", "direct");
        Receipt receipt = receive(route.source(), "slow").receipt();
        advance(9_000);
        assertThat(engine.receive(route.source(), 1)).isEmpty();

        engine.delete(route.source(), receipt, ReceiptRule.IN_FLIGHT);

        assertThat(engine.receive(route.target(), 2))
                .extracting(
                        each -> each.message().attempts().entries().getFirst().evidence())
                .containsExactly(Evidence.NONE, Evidence.LATE_DELETE);
    }

    /** Otherwise a claim, which locks only the group, could overwrite the record with the attempts that it has read. */
    @Test
    void aLateDeleteWaitsForItsDeadLettersMessageGroup() {
        Route route = QueueVariant.SQS_FIFO.createWithDeadLetters(engine);
        Receipt receipt = deadLetter(QueueVariant.SQS_FIFO, route);

        try (HeldLock claim = HeldLock.on(
                server.database(),
                "fifo_message_group WHERE queue_id = " + route.target().id())) {
            var deleted = claim.block(() -> engine.delete(route.source(), receipt, ReceiptRule.IN_FLIGHT));
            assertThat(failed(route).late()).isNull();
            claim.commit();
            get(deleted);
        }

        await().until(() -> failed(route).evidence() == Evidence.LATE_DELETE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSourceIsNotLockedWhileItsDeadLetterWaitsForAFrozenServer(boolean deletes) {
        Route route = QueueVariant.SQS_FIFO.createWithDeadLetters(engine);
        Receipt receipt = deadLetter(QueueVariant.SQS_FIFO, route);
        String locked = "active_consumer_group WHERE queue_id = ";

        try (HeldLock frozen =
                HeldLock.on(server.database(), locked + route.target().id())) {
            CompletableFuture<?> amended = deletes
                    ? engine.messages.delete(route.source(), List.of(receipt), ReceiptRule.IN_FLIGHT)
                    : engine.messages.recordFailure(route.source(), List.of(receipt), "out of memory");
            frozen.awaitWaiterOnAnyNode();

            engine.sendFifo(route.source(), "order", "next", "next");
            assertThat(engine.receive(route.source(), 1)).hasSize(1);
            assertThat(failed(route).evidence()).isEqualTo(Evidence.NONE);
            frozen.commit();
            get(amended);
        }

        await().until(() -> failed(route).evidence() == (deletes ? Evidence.LATE_DELETE : Evidence.FAILURE));
    }

    @Test
    void anEarlierReceiptChangesOnlyTheTimeoutOfTheCurrentAttempt() {
        Queue queue = withMessage(QueueVariant.SQS);
        Receipt earlier = receive(queue, "first").receipt();
        advance(TIMEOUT);
        Receipt current = receive(queue, "second").receipt();
        advance(500);

        engine.change(queue, earlier, 0, ReceiptRule.ANY);

        assertThat(attempts(queue).latest())
                .contains(DeliveryAttempt.received(2, start + TIMEOUT, "second", start + TIMEOUT + 500));
        engine.change(queue, current, 0, ReceiptRule.ANY);
        assertThat(attempts(queue).latest().orElseThrow().end()).isEqualTo(End.RELEASED);
    }

    @ParameterizedTest
    @EnumSource
    void deletingADeadLetterIsLateAfterTheServerHasReleasedIt(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        variant.send(engine, route.source(), "order");
        Delivery delivery = receive(route.source(), "slow");
        engine.messages.release(route.source(), List.of(delivery), rule(variant), false);
        get(engine.messages.awaitWrites(route.source()));
        assertThat(engine.receive(route.source(), 1)).isEmpty();

        engine.delete(route.source(), delivery.receipt(), rule(variant));

        assertThat(failed(route).end()).isEqualTo(End.UNDELIVERED);
        assertThat(failed(route).evidence()).isEqualTo(Evidence.LATE_DELETE);
        assertThat(lateDeletes(route.source())).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI"})
    void aRefusedDeleteIsLateAfterAShortenedTimeoutButNotAfterARelease(QueueVariant variant) {
        Queue queue = withMessage(variant);
        Receipt released = receive(queue, "releasing").receipt();
        engine.change(queue, released, 0, rule(variant));
        Receipt shortened = receive(queue, "shortening").receipt();
        engine.change(queue, shortened, 500, rule(variant));
        advance(1_000);
        receive(queue, "third");

        assertThat(get(engine.messages.delete(queue, List.of(released, shortened), rule(variant))))
                .extracting(Settled::late)
                .containsExactly(false, true);
    }

    private long lateDeletes(Queue queue) {
        return server.bean(MessageEventCounter.class).count(Event.DELETED_LATE, queue.id());
    }

    private Queue withMessage(QueueVariant variant) {
        Queue queue = variant.create(engine);
        variant.send(engine, queue, "order");
        return queue;
    }

    /** Returns the receipt of its only receive, nine seconds later. */
    private Receipt deadLetter(QueueVariant variant, Route route) {
        variant.send(engine, route.source(), "order");
        Receipt receipt = receive(route.source(), "slow").receipt();
        advance(9_000);
        assertThat(engine.receive(route.source(), 1)).isEmpty();
        return receipt;
    }

    private DeliveryAttempt failed(Route route) {
        Attempts attempts = attempts(route.target(), route.deadLetters());
        assertThat(attempts.beforeLatestMove())
                .extracting(DeliveryAttempt::consumer)
                .containsExactly("slow");
        return Objects.requireNonNull(attempts.beforeLatestMove()).getFirst();
    }

    private Delivery receive(Queue queue, String consumer) {
        return get(engine.messages.receive(
                        new Receive(queue, queue.primary(), 1, TIMEOUT, 0, new Client(consumer), null)))
                .getFirst();
    }

    private void takeBack(Queue queue, Delivery delivery) {
        get(engine.messages.changeVisibility(queue, List.of(VisibilityChange.takeBack(delivery)), ReceiptRule.ONCE));
    }

    private Attempts attempts(Queue queue) {
        return attempts(queue, queue.primary());
    }

    private Attempts attempts(Queue queue, ConsumerGroup group) {
        return server.bean(MessageSearchService.class)
                .find(queue, group, engine.positions(queue, group).getFirst(), false)
                .orElseThrow()
                .message()
                .attempts();
    }

    private void advance(long millis) {
        engine.clock.advance(Duration.ofMillis(millis));
    }

    private static ReceiptRule rule(QueueVariant variant) {
        return switch (variant) {
            case SQS, SQS_FAIR -> ReceiptRule.ANY;
            case SQS_FIFO -> ReceiptRule.IN_FLIGHT;
            case OCI, OCI_CHANNEL, OCI_FIFO -> ReceiptRule.LATEST;
            case MNS, MNS_FIFO -> ReceiptRule.ONCE;
        };
    }
}
