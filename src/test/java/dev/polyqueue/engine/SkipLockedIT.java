package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.QueueVariant.Route;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkPlan;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.bulk.TaskOrigin;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.task.TaskHandler;
import dev.polyqueue.engine.testtools.AccountService;
import dev.polyqueue.engine.time.SteadyClock.ReferenceTime;
import dev.polyqueue.engine.time.SteadyClock.ReferenceTime.Lead;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The statements with {@code FOR UPDATE SKIP LOCKED}. Each test holds the first row, as another server would, and
 * expects the second one to be processed meanwhile. Without the lock, or without {@code SKIP LOCKED}, the server would
 * wait for the first.
 *
 * @see RowLocksIT
 */
class SkipLockedIT {

    private static final Duration PAST_VISIBILITY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PAST_RETENTION = Duration.ofDays(5);

    private final TestServer server = TestServer.shared();
    private final TestDatabase database = server.database();
    private final EngineFixture engine = EngineFixture.withClock();
    private final MessageMaintenanceService maintenance = server.bean(MessageMaintenanceService.class);
    private final MoveTaskService moveTasks = server.bean(MoveTaskService.class);
    private final BulkTaskService bulkTasks = server.bean(BulkTaskService.class);

    @ParameterizedTest
    @EnumSource
    void aReceiveSkipsAMessageThatAnotherServerIsClaiming(QueueVariant variant) {
        Queue queue = variant.create(engine);
        SentMessage first = sendTwo(variant, queue);

        try (HeldLock other = hold(queue, queue.primary(), first)) {
            assertThat(bodies(engine.receive(queue, 1))).containsExactly("second");
            assertThat(engine.receive(queue, 1)).isEmpty();
        }

        assertThat(bodies(get(engine.receiving(queue, 1, 30_000, 15_000)))).containsExactly("first");
    }

    @Test
    void aReceiveSkipsALockedMessageOnlyInItsConsumerGroup() {
        Queue queue = engine.addGroup(
                        engine.channelled(0), new ConsumerGroupDraft("billing", true, ConsumerGroupDefinition.ALL))
                .orElseThrow();
        ConsumerGroup billing = queue.consumerGroup("billing").orElseThrow();
        SentMessage first = sendTwo(QueueVariant.OCI, queue);

        try (HeldLock other = hold(queue, billing, first)) {
            assertThat(bodies(engine.receive(queue, billing, 10))).containsExactly("second");
            assertThat(bodies(engine.receive(queue, queue.primary(), 10))).containsExactly("first", "second");
        }
    }

    @Test
    void aFairQueueSkipsALockedMessageBehindANoisyGroup() {
        Queue queue = engine.standard();
        get(engine.messages.send(
                queue, Collections.nCopies(60, NewMessage.fair(bytes("noise"), Attributes.NONE, 0, "noisy"))));
        assertThat(engine.receive(queue, 40)).hasSize(40);
        SentMessage first = sendTwo(QueueVariant.SQS_FAIR, queue);

        try (HeldLock other = hold(queue, queue.primary(), first)) {
            assertThat(bodies(engine.receive(queue, 1))).containsExactly("second");
        }
    }

    @ParameterizedTest
    @EnumSource
    void deadLetteringSkipsAMessageThatAnotherServerIsMoving(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        SentMessage first = sendTwo(variant, route.source());
        assertThat(engine.receive(route.source(), 1)).hasSize(1);
        assertThat(engine.receive(route.source(), 1)).hasSize(1);

        try (HeldLock other = hold(route.source(), route.source().primary(), first)) {
            engine.clock.advance(PAST_VISIBILITY_TIMEOUT);

            assertThat(bodies(deadLetters(route))).containsExactly("second");
        }
    }

    /** The other server may be purging the target, which would lose the message. */
    @ParameterizedTest
    @EnumSource
    void aDeadLetterStaysWhileItsTargetIsLocked(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        String target = "active_consumer_group WHERE " + in(route.target(), route.deadLetters());

        assertStaysWhileLocked(
                variant,
                route,
                () -> route.target().isFifo()
                        ? HeldLock.on(database, target)
                        : new HeldLock(database, "SELECT FROM " + target + " FOR UPDATE"));
    }

    @Test
    void aDeadLetterStaysWhileItsMessageGroupInTheTargetIsLocked() {
        Route route = QueueVariant.SQS_FIFO.createWithDeadLetters(engine);
        Queue target = route.target();
        engine.sendFifo(target, "first", "earlier", "earlier");

        assertStaysWhileLocked(
                QueueVariant.SQS_FIFO,
                route,
                () -> HeldLock.on(database, "fifo_message_group WHERE " + in(target, target.primary())));
    }

    private void assertStaysWhileLocked(QueueVariant variant, Route route, Supplier<HeldLock> lock) {
        variant.send(engine, route.source(), "first");
        assertThat(engine.receive(route.source(), 1)).hasSize(1);

        try (HeldLock other = lock.get()) {
            engine.clock.advance(PAST_VISIBILITY_TIMEOUT);

            assertThat(engine.receive(route.source(), 1)).isEmpty();
            assertThat(ids(route.source())).hasSize(1);
        }

        await().untilAsserted(() -> assertThat(bodies(deadLetters(route))).endsWith("first"));
    }

    @ParameterizedTest
    @EnumSource
    void expirySkipsALockedMessage(QueueVariant variant) {
        Queue queue = variant.create(engine);
        SentMessage first = sendTwo(variant, queue);

        try (HeldLock other = hold(queue, queue.primary(), first)) {
            engine.clock.advance(PAST_RETENTION);

            sweepUntil(maintenance::removeExpired, () -> assertThat(ids(queue)).containsExactly(first.id()));
        }
    }

    @Test
    void expiryByATestsClockSkipsALockedMessage() {
        Queue queue = engine.standard();
        SentMessage first = sendTwo(QueueVariant.SQS, queue);

        try (HeldLock other = hold(queue, queue.primary(), first)) {
            server.bean(AccountService.class)
                    .removeExpired(queue.account(), engine.clock.now() + PAST_RETENTION.toMillis());

            assertThat(ids(queue)).containsExactly(first.id());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "MNS", "MNS_FIFO"})
    void aRedriveSkipsAMessageThatAnotherServerIsClaiming(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        Queue dead = route.target();
        SentMessage first = sendTwo(variant, dead);
        MoveTask task;

        try (HeldLock other = hold(dead, dead.primary(), first)) {
            task = moveTasks.start(dead, route.source(), null, 2, "a test").orElseThrow();

            await().untilAsserted(() -> assertThat(ids(dead)).containsExactly(first.id()));
            assertThat(ids(route.source())).hasSize(1);
        }

        await().until(() -> moveTasks.find(task.id()).orElseThrow().status() == MoveTask.Status.COMPLETED);
        assertThat(ids(route.source())).hasSize(2);
    }

    @Test
    void aBulkActionSkipsAMessageThatAnotherServerIsClaiming() {
        Queue queue = engine.standard();
        SentMessage first = sendTwo(QueueVariant.SQS, queue);

        try (HeldLock other = hold(queue, queue.primary(), first)) {
            BulkResult result = bulkTasks.apply(
                    queue, queue.primary(), BulkAction.DELETE, engine.positions(queue, queue.primary()));

            assertThat(result).isEqualTo(new BulkResult(1, 1, 0));
            assertThat(ids(queue)).containsExactly(first.id());
        }
    }

    @Test
    void aRedriveThatAnotherServerIsWorkingOnIsSkipped() {
        Queue source = engine.standard();
        engine.send(source, "a", "b", "c");
        // The clock is frozen, so at one message a second, the task never ends
        MoveTask task =
                moveTasks.start(source, engine.standard(), 1, 3, "a test").orElseThrow();

        assertSkippedWhileLocked("move_task", task.id());
        moveTasks.cancel(task.id());
    }

    @Test
    void aBulkTaskThatAnotherServerIsWorkingOnIsSkipped() {
        Queue queue = engine.standard();
        engine.send(queue, "a", "b", "c");
        BulkTask task = bulkTasks.create(
                queue, queue.primary(), BulkAction.DELETE, 1, new TaskOrigin("a test", null, Map.of(), null), false);
        bulkTasks.select(task, new BulkPlan.Step(engine.positions(queue, queue.primary()), BulkResult.NOTHING), false);
        bulkTasks.selected(task, null);
        bulkTasks.start(task.id(), null);

        assertSkippedWhileLocked("bulk_task", task.id());
        bulkTasks.cancel(task.id());
    }

    private void assertSkippedWhileLocked(String table, String taskId) {
        BooleanSupplier canLock = () -> server.bean(TransactionRunner.class)
                .call(() -> server.beans(TaskHandler.class).stream()
                        .anyMatch(handler -> handler.tryLock(taskId).isPresent()));

        try (HeldLock other = HeldLock.on(database, table + " WHERE id = '" + taskId + "'")) {
            assertThat(canLock.getAsBoolean()).isFalse();
        }

        await().until(canLock::getAsBoolean);
    }

    @Test
    void aServerThatFreezesDuringAChangeDoesNotBlockOtherChanges() {
        try (HeldLock other = HeldLock.on(database, "change_counter WHERE id = 1")) {
            assertThat(engine.queues.find(engine.standard().key())).isPresent();
        }
    }

    @Test
    void aServerDoesNotWaitForAnotherThatIsRenewingTheClocksLead() {
        ReferenceTime time = server.bean(ReferenceTime.class);

        try (HeldLock other = HeldLock.on(database, "clock_lead")) {
            Lead lead = time.read().lead();

            assertThat(time.replace(lead, lead)).isFalse();
        }
    }

    /** Sends "first" and "second", and returns the first. */
    private SentMessage sendTwo(QueueVariant variant, Queue queue) {
        SentMessage first = variant.send(engine, queue, "first");
        variant.send(engine, queue, "second");
        return first;
    }

    /** Locks the row that a claim of the message "first" would lock. */
    private HeldLock hold(Queue queue, ConsumerGroup group, SentMessage first) {
        return HeldLock.on(
                database,
                queue.isFifo()
                        ? "fifo_message_group WHERE " + in(queue, group) + " AND message_group = 'first'"
                        : "delivery WHERE " + in(queue, group) + " AND id = " + first.id());
    }

    /** Receives from the target. Only in SQS does that need a receive from the source first. */
    private List<Delivery> deadLetters(Route route) {
        if (!route.source().deadLetterPolicy().movesOnTimeout()) {
            assertThat(engine.receive(route.source(), 10)).isEmpty();
        }
        return engine.receive(route.target(), route.deadLetters(), 10);
    }

    /** Reads without the engine, which would move or hide some messages. */
    private List<Long> ids(Queue queue) {
        String table = queue.isFifo() ? "fifo_delivery" : "delivery";
        return database.jdbc()
                .queryForList("SELECT id FROM " + table + " WHERE " + in(queue, queue.primary()), Long.class);
    }

    private static String in(Queue queue, ConsumerGroup group) {
        return "queue_id = " + queue.id() + " AND consumer_group_id = " + group.id();
    }

    /** One sweep may not be enough, because the server's own jobs and other tests' rows take turns with it. */
    private static void sweepUntil(Runnable sweep, ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO).untilAsserted(() -> {
            sweep.run();
            assertion.run();
        });
    }
}
