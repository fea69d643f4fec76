package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.search.ArchiveCriteria;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.task.TaskRunner;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.AccountClock;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Redrives and dead letters whose messages pass through the server, with the smallest memory budget. */
@Slow
class BackgroundMemoryIT {

    private static TestServer server;
    private static EngineFixture engine;
    private static MoveTaskService tasks;
    private static MemoryBudget memory;

    @BeforeAll
    static void start() {
        server = TestServer.start("polyqueue.memory-budget=8MB");
        engine = new EngineFixture(server);
        tasks = server.bean(MoveTaskService.class);
        memory = server.bean(MemoryBudget.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aMoveTaskWaitsForMemory() {
        Queue source = engine.standard();
        engine.send(source, "waits");
        MoveTask task;

        try (Reservation ignored = memory.reserve(memory.limit())) {
            task = tasks.start(source, engine.standard(), null, 1, "a test").orElseThrow();
            assertThat(server.bean(TaskRunner.class).runRound()).isZero();
            assertThat(engine.counts(source).visible()).isOne();
        }

        assertThat(ended(task)).returns(Status.COMPLETED, MoveTask::status).returns(1L, MoveTask::moved);
    }

    @Test
    void aClaimThatWaitsForMemoryEndsWhenItsCallerHasLeft() {
        Queue queue = engine.standard();
        engine.send(queue, "stays");
        Receive abandoned = new Receive(queue, queue.primary(), 1, 30_000, 0, () -> false, null);

        try (Reservation ignored = memory.reserve(memory.limit())) {
            assertThat(get(server.bean(MessageService.class).receive(abandoned)))
                    .isEmpty();
        }

        assertThat(engine.counts(queue).visible()).isOne();
    }

    @Test
    void aMoveTaskLeavesAMessageThatIsTooLargeAndMovesTheOthers() {
        Queue source = engine.standard();
        Queue target = engine.standard();
        engine.send(source, "x".repeat((int) memory.maxMessageBytes() + 1), "small");

        MoveTask task = tasks.start(source, target, null, 2, "a test").orElseThrow();

        assertThat(ended(task).failure()).isEqualTo(Failure.TOO_LARGE);
        assertThat(bodies(engine.receive(target, 10))).containsExactly("small");
        assertThat(engine.counts(source).visible()).isOne();
    }

    @Test
    void aBulkRedriveIsThrottledWithoutMemory() {
        Queue dead = engine.standard();
        Queue origin = engine.create(
                Provider.AWS,
                QueueKind.STANDARD,
                plain -> plain.withRedrive(new Redrive(dead.key().name(), 1)));
        engine.send(origin, "waits");
        assertThat(get(engine.receiving(origin, 1, 0, 0))).hasSize(1);
        assertThat(engine.receive(origin, 1)).isEmpty();
        SearchCriteria all = new SearchCriteria(
                MessageState.ANY,
                SearchOrder.OLDEST_FIRST,
                "",
                List.of(),
                "",
                "",
                "",
                "",
                0,
                Long.MAX_VALUE,
                ArchiveCriteria.ANY,
                0);
        List<MessagePosition> seen =
                server.bean(MessageSearchService.class).next(dead, dead.primary(), all, null, 1).messages().stream()
                        .map(FoundMessage::position)
                        .toList();
        BulkTaskService bulk = server.bean(BulkTaskService.class);

        try (Reservation ignored = memory.reserve(memory.limit())) {
            assertThatThrownBy(() -> bulk.apply(dead, dead.primary(), BulkAction.REDRIVE, seen))
                    .isInstanceOf(OverloadedException.class);
        }

        assertThat(bulk.apply(dead, dead.primary(), BulkAction.REDRIVE, seen).done())
                .isOne();
    }

    @Test
    void aFifoDeadLetterWaitsForMemory() {
        Queue dead = engine.fifo();
        Redrive redrive = new Redrive(dead.key().name(), 1);
        Queue source = engine.create(Provider.AWS, QueueKind.FIFO, plain -> plain.withRedrive(redrive));
        engine.sendFifo(source, "large", "1", "x".repeat(500_000));
        assertThat(get(engine.receiving(source, 1, 0, 0))).hasSize(1);
        engine.sendFifo(source, "small", "2", "passes");

        try (Reservation ignored = memory.reserve(memory.limit() / 8 * 7)) {
            assertThat(bodies(engine.receive(source, 1))).containsExactly("passes");
            assertThat(engine.counts(dead).visible()).isZero();
        }

        assertThat(engine.receive(source, 1)).isEmpty();
        assertThat(engine.counts(dead).visible()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void mnsDeadLettersWaitForMemory(QueueKind kind) {
        Queue dead = engine.create(Provider.ALIBABA, kind, UnaryOperator.identity());
        boolean fifo = dead.isFifo();
        Queue source = engine.create(
                Provider.ALIBABA,
                kind,
                plain -> new QueueSettings(
                        plain.delay(),
                        plain.visibilityTimeout(),
                        plain.retention(),
                        plain.receiveWait(),
                        plain.maximumMessageSize(),
                        new Redrive(dead.key().name(), 1),
                        plain.deduplicationScope(),
                        plain.deduplicationWindow(),
                        fifo ? Bucketing.RECEIVE_STATE : Bucketing.PRIORITY));
        get(engine.messages.send(
                source,
                List.of(new NewMessage(
                        bytes("waits"), Attributes.NONE, 0, fifo ? 0 : 8, null, fifo ? "g" : null, null))));
        assertThat(get(engine.receiving(source, 1, 3_600_000, 0))).hasSize(1);
        AccountClock clock = new AccountClock(server.bean(ClockRegistry.class), source.account());

        try (Reservation ignored = memory.reserve(memory.limit())) {
            clock.advance(Duration.ofHours(2));
            assertThat(engine.counts(dead).visible()).isZero();
        }

        assertThat(engine.counts(dead).visible()).isOne();
    }

    private static MoveTask ended(MoveTask task) {
        return await().until(() -> tasks.find(task.id()).orElseThrow(), found -> found.status() != Status.RUNNING);
    }
}
