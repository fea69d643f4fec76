package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkPlan;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTask.Status;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.bulk.TaskOrigin;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageScanService;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deleting, releasing and redriving messages that somebody has seen, without receiving them. */
class BulkTasksIT {

    private static final TaskOrigin ORIGIN = new TaskOrigin("a test", null, Map.of(), null);

    private static final int HOUR = 3_600_000;

    private final EngineFixture engine = new EngineFixture(TestServer.shared());
    private final BulkTaskService tasks = TestServer.shared().bean(BulkTaskService.class);

    private BulkResult apply(Queue queue, BulkAction action, List<MessagePosition> messages) {
        return tasks.apply(queue, queue.primary(), action, messages);
    }

    private List<Delivery> receive(Queue queue, int limit) {
        return get(engine.receiving(queue, limit, HOUR, 0));
    }

    private Queue queue(QueueKind kind) {
        return kind == QueueKind.FIFO ? engine.fifo() : engine.standard();
    }

    private void send(Queue queue, String... bodies) {
        for (String body : bodies) {
            if (queue.isFifo()) {
                engine.sendFifo(queue, "g", body, body);
            } else {
                engine.send(queue, body);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(QueueKind.class)
    void messagesThatWereReceivedDeletedOrReleasedMeanwhileAreLeftAlone(QueueKind kind) {
        Queue queue = queue(kind);
        send(queue, "received", "deleted", "released", "untouched");
        List<MessagePosition> seen = engine.positions(queue, queue.primary());
        List<Delivery> received = receive(queue, 3);
        engine.delete(queue, received.get(1).receipt(), ReceiptRule.IN_FLIGHT);
        engine.change(queue, received.get(2).receipt(), 0, ReceiptRule.IN_FLIGHT);

        assertThat(apply(queue, BulkAction.DELETE, seen)).isEqualTo(new BulkResult(1, 3, 0));

        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(1, 1, 0));
        assertThat(engine.delete(queue, received.get(0).receipt(), ReceiptRule.IN_FLIGHT))
                .isEqualTo(Settled.Outcome.DONE);
    }

    @Test
    void aScanSeesNothingThatHappensBetweenItsSteps() {
        Queue queue = engine.standard();
        for (int i = 0; i < 11; i++) {
            engine.send(queue, Collections.nCopies(100, "early").toArray(String[]::new));
        }
        List<FoundMessage> found = new ArrayList<>();

        TestServer.shared()
                .bean(MessageScanService.class)
                .scan(
                        queue,
                        queue.primary(),
                        EngineFixture.everything(SearchOrder.OLDEST_FIRST),
                        Deadline.after(Duration.ofHours(1)),
                        (messages, _) -> {
                            if (found.isEmpty()) {
                                assertThat(messages).hasSizeBetween(1, 1_000);
                                engine.send(queue, "late");
                                IntStream.range(0, 11).forEach(_ -> receive(queue, 100));
                            }
                            found.addAll(messages);
                            return true;
                        });

        assertThat(found).hasSize(1_100).allMatch(message -> message.receiveCount() == 0);
    }

    @ParameterizedTest
    @EnumSource(QueueKind.class)
    void aConstantHeartbeatDoesNotProtectAMessage(QueueKind kind) {
        Queue queue = queue(kind);
        for (int round = 0; round < 10; round++) {
            send(queue, "held " + round);
            Receipt receipt = receive(queue, 1).getFirst().receipt();
            List<MessagePosition> seen = engine.positions(queue, queue.primary());
            AtomicInteger beats = new AtomicInteger();
            AtomicBoolean over = new AtomicBoolean();
            CompletableFuture<Boolean> heart = Background.call(() -> {
                while (!over.get()) {
                    engine.change(queue, receipt, HOUR + beats.incrementAndGet(), ReceiptRule.IN_FLIGHT);
                }
                return true;
            });
            try {
                await().until(() -> beats.get() > 1);
                assertThat(apply(queue, BulkAction.DELETE, seen)).isEqualTo(new BulkResult(1, 0, 0));
            } finally {
                over.set(true);
            }
            get(heart);
        }
    }

    @Test
    void aDeadLetterThatWasRedrivenAndHasFailedAgainIsNotTheSelectedOne() {
        EngineFixture own = EngineFixture.withClock();
        Queue queue = own.channelled(1);
        ConsumerGroup dead = queue.deadLetterGroup(queue.primary()).orElseThrow();
        Runnable fail = () -> {
            own.change(queue, own.receive(queue, 1).getFirst().receipt(), 0, ReceiptRule.LATEST);
            get(own.messages.moveDueDeadLetters(queue));
            own.clock.advance(Duration.ofSeconds(1));
        };
        own.send(queue, "dead");
        fail.run();
        List<MessagePosition> seen = own.positions(queue, dead);
        assertThat(tasks.apply(queue, dead, BulkAction.REDRIVE, seen).done()).isOne();
        fail.run();
        assertThat(own.positions(queue, dead)).hasSize(1);

        assertThat(tasks.apply(queue, dead, BulkAction.DELETE, seen)).isEqualTo(new BulkResult(0, 1, 0));
    }

    @Test
    void aReleasedMessageReachesAWaitingConsumer() {
        Queue queue = engine.standard();
        engine.send(queue, "stuck");
        receive(queue, 1);
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 1, HOUR, 60_000);

        assertThat(apply(queue, BulkAction.RELEASE, engine.positions(queue, queue.primary())))
                .isEqualTo(new BulkResult(1, 0, 0));

        assertThat(get(waiting))
                .singleElement()
                .satisfies(delivery -> assertThat(delivery.receiveCount()).isEqualTo(2));
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatIsReleasedAtItsLastAttemptGetsExactlyOneMore(QueueVariant variant) {
        EngineFixture own = EngineFixture.withClock();
        QueueVariant.Route route = variant.createWithDeadLetters(own);
        Queue queue = route.source();
        variant.send(own, queue, "a");
        own.receive(queue, 1);

        apply(queue, BulkAction.RELEASE, own.positions(queue, queue.primary()));

        assertThat(get(own.messages.moveDueDeadLetters(queue))).isZero();
        assertThat(own.receive(queue, 1)).extracting(Delivery::receiveCount).containsExactly(2);
        own.clock.advance(Duration.ofMinutes(1));
        assertThat(own.receive(queue, 1)).isEmpty();
        await().until(() -> bodies(own.receive(route.target(), route.deadLetters(), 1)), List.of("a")::equals);
    }

    @Test
    void aReleaseBeforeTheLastAttemptAddsNone() {
        Queue dead = engine.standard();
        Queue queue = engine.create(
                Provider.AWS,
                QueueKind.STANDARD,
                plain -> plain.withRedrive(new Redrive(dead.key().name(), 2)));
        send(queue, "a");
        receive(queue, 1);

        apply(queue, BulkAction.RELEASE, engine.positions(queue, queue.primary()));

        assertThat(get(engine.receiving(queue, 1, 0, 0))).hasSize(1);
        assertThat(receive(queue, 1)).isEmpty();
    }

    @Test
    void afterTheFirstMessageOfAGroupIsSkippedTheNextOneReachesAWaitingConsumer() {
        Queue queue = engine.fifo();
        send(queue, "stuck", "next");
        receive(queue, 1);
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 10, HOUR, 60_000);
        assertThat(waiting).isNotDone();

        apply(queue, BulkAction.DELETE, engine.positions(queue, queue.primary()).subList(0, 1));

        assertThat(bodies(get(waiting))).containsExactly("next");
    }

    @Test
    void releasedMessagesOfAGroupAreReceivedInOrder() {
        Queue queue = engine.fifo();
        send(queue, "1", "2", "3");
        receive(queue, 2);
        assertThat(receive(queue, 10)).isEmpty();

        apply(
                queue,
                BulkAction.RELEASE,
                engine.positions(queue, queue.primary()).subList(0, 2));

        assertThat(bodies(receive(queue, 10))).containsExactly("1", "2", "3");
    }

    @ParameterizedTest
    @EnumSource(QueueKind.class)
    void onlyTheSelectedDeadLettersReturnAndThoseWithoutASourceStay(QueueKind kind) {
        Queue dead = queue(kind);
        Queue source = engine.create(
                Provider.AWS,
                kind,
                settings -> PlainQueue.withRedrive(new Redrive(dead.key().name(), 1)));
        send(source, "1", "2", "3");
        for (int i = 0; i < 3; i++) {
            for (Delivery delivery : receive(source, 10)) {
                engine.change(source, delivery.receipt(), 0, ReceiptRule.IN_FLIGHT);
            }
        }
        await().until(() -> engine.counts(dead).visible() == 3);
        send(dead, "sent here");
        List<MessagePosition> seen = engine.positions(dead, dead.primary());

        assertThat(apply(dead, BulkAction.REDRIVE, List.of(seen.get(0), seen.get(2), seen.get(3))))
                .isEqualTo(new BulkResult(2, 0, 1));

        assertThat(bodies(receive(source, 10))).containsExactly("1", "3");
        assertThat(bodies(receive(dead, 10))).containsExactly("2", "sent here");
    }

    @Test
    void deadLettersBehindAMessageInFlightStayBecauseTheOrderWouldChange() {
        Queue dead = engine.fifo();
        send(dead, "held", "behind");
        List<MessagePosition> seen = engine.positions(dead, dead.primary());
        receive(dead, 1);

        assertThat(apply(dead, BulkAction.REDRIVE, seen)).isEqualTo(new BulkResult(0, 2, 0));
    }

    @Test
    void deadLettersOfAConsumerGroupReturnToIt() {
        Queue queue = engine.channelled(1);
        engine.send(queue, "dead");
        engine.change(queue, receive(queue, 1).get(0).receipt(), 0, ReceiptRule.LATEST);
        ConsumerGroup deadLetters = queue.deadLetterGroup(queue.primary()).orElseThrow();
        get(engine.messages.moveDueDeadLetters(queue));

        assertThat(tasks.apply(queue, deadLetters, BulkAction.REDRIVE, engine.positions(queue, deadLetters)))
                .isEqualTo(new BulkResult(1, 0, 0));

        Delivery back = receive(queue, 1).get(0);
        assertThat(bodies(List.of(back))).containsExactly("dead");
        assertThat(back.receiveCount()).isEqualTo(1);
    }

    private static BulkPlan.Step step(List<MessagePosition> messages) {
        return new BulkPlan.Step(messages, BulkResult.NOTHING);
    }

    @Test
    void aTaskChangesAllSelectedMessagesInSteps() {
        Queue queue = engine.standard();
        for (int i = 0; i < 12; i++) {
            engine.send(queue, "0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
        }
        BulkTask task = tasks.create(queue, queue.primary(), BulkAction.DELETE, null, ORIGIN, false);
        List<MessagePosition> seen = engine.positions(queue, queue.primary());
        tasks.select(task, step(seen.subList(0, 50)), false);
        tasks.select(task, step(List.of()), false);
        tasks.select(task, step(seen.subList(50, 120)), false);
        assertThat(tasks.start(task.id(), null)).as("before all are selected").isFalse();
        tasks.selected(task, null);
        receive(queue, 1);

        assertThat(tasks.start(task.id(), null)).isTrue();

        assertThat(ended(task))
                .returns(Status.COMPLETED, BulkTask::status)
                .satisfies(done -> assertThat(done.result()).isEqualTo(new BulkResult(119, 1, 0)));
        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(0, 1, 0));
    }

    @Test
    void aTaskRespectsItsRateAndLeavesTheRemainingMessagesWhenCancelled() {
        Queue queue = engine.standard();
        engine.send(queue, "1", "2", "3", "4", "5");
        BulkTask task = tasks.create(queue, queue.primary(), BulkAction.DELETE, 1, ORIGIN, false);
        tasks.select(task, step(engine.positions(queue, queue.primary())), false);
        tasks.selected(task, null);
        tasks.start(task.id(), null);
        await().until(() -> tasks.find(task.id()).orElseThrow().result().done() > 0);

        tasks.cancel(task.id());

        BulkTask cancelled = ended(task);
        assertThat(cancelled.status()).isEqualTo(Status.CANCELLED);
        assertThat(engine.counts(queue).visible() + cancelled.result().done()).isEqualTo(5);
    }

    private BulkTask ended(BulkTask task) {
        return await().until(
                        () -> tasks.find(task.id()).orElseThrow(),
                        found -> !Set.of(Status.SELECTING, Status.SELECTED, Status.RUNNING)
                                .contains(found.status()));
    }
}
