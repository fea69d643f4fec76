package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.task.TaskRunner;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Moving messages out of a dead-letter queue (SQS contract 5.8). */
@Slow
@UsesExclusiveServer
class MoveTaskIT {

    private static TestServer server;
    private static EngineFixture engine;
    private static MoveTaskService tasks;

    @BeforeAll
    static void connect() {
        server = SharedServer.EXCLUSIVE.get();
        engine = new EngineFixture(server);
        tasks = server.bean(MoveTaskService.class);
    }

    @Test
    void redriveMovesMessagesBackToTheirSourceQueues() {
        Queue dead = engine.standard();
        Queue one = withDeadLetters(QueueKind.STANDARD, dead);
        Queue two = withDeadLetters(QueueKind.STANDARD, dead);
        sendDeadLetter(one, "1");
        sendDeadLetter(two, "2");
        assertThat(engine.counts(dead)).isEqualTo(new MessageCounts(2, 0, 0));

        MoveTask task = tasks.start(dead, null, null, 2, "a test").orElseThrow();

        assertThat(ended(task)).returns(Status.COMPLETED, MoveTask::status).returns(2L, MoveTask::moved);
        Delivery back = engine.receive(one, 10).get(0);
        assertThat(bodies(List.of(back))).containsExactly("1");
        assertThat(back.receiveCount()).isEqualTo(1);
        assertThat(back.message().deadLetterSource()).isNull();
        assertThat(bodies(engine.receive(two, 10))).containsExactly("2");
        assertThat(tasks.latest(dead, 10)).extracting(MoveTask::id).containsExactly(task.id());
    }

    @Test
    void redriveKeepsTheOrderOfFifoMessages() {
        Queue source = engine.fifo();
        Queue target = engine.fifo();
        for (int i = 0; i < 5; i++) {
            engine.sendFifo(source, "g", "d" + i, "m" + i);
        }
        MoveTask task = tasks.start(source, target, null, 5, "a test").orElseThrow();
        assertThat(ended(task).moved()).isEqualTo(5);
        assertThat(bodies(engine.receive(target, 10))).containsExactly("m0", "m1", "m2", "m3", "m4");
        assertThat(engine.receive(source, 10)).isEmpty();
    }

    @Test
    void aQueueHasOneMoveTaskAtATimeWhichCanBeCancelled() {
        Queue source = engine.standard();
        Queue target = engine.standard();
        engine.send(source, "a", "b", "c", "d", "e", "f", "g", "h", "i", "j");
        MoveTask task = tasks.start(source, target, 1, 10, "a test").orElseThrow();
        assertThat(tasks.start(source, target, 1, 10, "a test")).isEmpty();

        assertThat(tasks.cancel(task.id())).get().returns(Status.CANCELLING, MoveTask::status);

        MoveTask cancelled = ended(task);
        assertThat(cancelled.status()).isEqualTo(Status.CANCELLED);
        assertThat(cancelled.moved()).isLessThan(10);
        assertThat(tasks.cancel(task.id())).isEmpty();
        assertThat(engine.counts(source).visible() + engine.counts(target).visible())
                .isEqualTo(10);
        assertThat(tasks.start(source, target, null, 1, "a test")).isPresent();
    }

    @Test
    void aMoveTaskFailsIfItsDestinationQueueDoesNotExist() {
        Queue source = engine.standard();
        Queue target = engine.standard();
        engine.send(source, "a");
        engine.queues.delete(target.key());
        MoveTask task = tasks.start(source, target, null, 1, "a test").orElseThrow();
        assertThat(ended(task).failure()).isEqualTo(Failure.DESTINATION_MISSING);

        MoveTask nowhere = tasks.start(source, null, null, 1, "a test").orElseThrow();
        assertThat(ended(nowhere).failure()).isEqualTo(Failure.ORIGIN_UNKNOWN);
        assertThat(engine.receive(source, 1)).hasSize(1);
    }

    @Test
    void redriveLeavesMessagesWithoutASourceQueueAndKeepsTheOrder() {
        for (QueueKind kind : QueueKind.values()) {
            Queue dead = engine.create(Provider.AWS, kind, UnaryOperator.identity());
            Queue gone = withDeadLetters(kind, dead);
            Queue origin = withDeadLetters(kind, dead);
            send(dead, "direct 1");
            sendDeadLetter(gone, "orphan");
            sendDeadLetter(origin, "1");
            send(dead, "direct 2");
            sendDeadLetter(origin, "2");
            engine.queues.delete(gone.key());

            MoveTask done = ended(tasks.start(dead, null, null, 5, "a test").orElseThrow());

            assertThat(done).returns(Status.FAILED, MoveTask::status).returns(2L, MoveTask::moved);
            assertThat(done.failure()).isEqualTo(Failure.ORIGIN_UNKNOWN);
            assertThat(bodies(engine.receive(origin, 10))).containsExactly("1", "2");
            assertThat(bodies(engine.receive(dead, 10))).containsExactly("direct 1", "orphan", "direct 2");
        }
    }

    /**
     * The task neither starts from the beginning nor stops at messages without a source queue, however many there are.
     */
    @Test
    void aMoveTaskContinuesAfterARestart() {
        TestDatabase database = TestPostgres.newDatabase();
        Map<MoveTask, Queue> origins = new HashMap<>();
        try (TestServer first = TestServer.on(database)) {
            EngineFixture before = new EngineFixture(first);
            before.clock.freeze(); // one message of each task is due at once, the others never
            for (QueueKind kind : QueueKind.values()) {
                Queue dead = before.create(Provider.AWS, kind, UnaryOperator.identity());
                Queue origin = withDeadLetters(before, kind, dead);
                send(
                        before,
                        dead,
                        IntStream.range(0, 2_500).mapToObj(i -> "direct " + i).toArray(String[]::new));
                sendDeadLetter(before, origin, "1");
                sendDeadLetter(before, origin, "2");
                MoveTask task = first.bean(MoveTaskService.class)
                        .start(dead, null, 1, 2_502, "a test")
                        .orElseThrow();
                origins.put(task, origin);
            }
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> origins.values().stream()
                            .allMatch(origin -> before.counts(origin).visible() == 1));
        }
        try (TestServer second = TestServer.on(database)) {
            EngineFixture after = new EngineFixture(second);
            origins.forEach((task, origin) -> {
                assertThat(ended(second.bean(MoveTaskService.class), task))
                        .returns(Status.FAILED, MoveTask::status)
                        .returns(Failure.ORIGIN_UNKNOWN, MoveTask::failure)
                        .returns(2L, MoveTask::moved);
                assertThat(bodies(after.receive(origin, 10))).containsExactly("1", "2");
                Queue dead = after.queues.find(task.source()).orElseThrow();
                assertThat(after.counts(dead).visible()).isEqualTo(2_500);
            });
        }
    }

    /** Message groups keep their order, so messages behind one in flight are not moved. */
    @Test
    void aMoveTaskDoesNotMoveMessagesBehindOnesInFlight() {
        Queue source = engine.fifo();
        Queue target = engine.fifo();
        engine.sendFifo(source, "a", "1", "received");
        engine.sendFifo(source, "a", "2", "behind it");
        assertThat(engine.receive(source, 1)).hasSize(1);
        engine.sendFifo(source, "b", "3", "free");

        MoveTask done = ended(tasks.start(source, target, null, 2, "a test").orElseThrow());

        assertThat(done).returns(Status.COMPLETED, MoveTask::status).returns(1L, MoveTask::moved);
        assertThat(bodies(engine.receive(target, 10))).containsExactly("free");
        assertThat(engine.counts(source)).isEqualTo(new MessageCounts(1, 1, 0));
    }

    @Test
    void aMoveTaskMovesMessagesWhoseVisibilityTimeoutEndsMeanwhile() {
        Queue source = engine.standard();
        Queue target = engine.standard();
        engine.send(source, "a", "b", "c", "d");
        engine.clock.freeze(); // messages are due one by one, as the clock is moved
        try {
            MoveTask task = tasks.start(source, target, 1, 4, "a test").orElseThrow();
            await().until(() -> engine.counts(target).visible() == 1);
            assertThat(bodies(get(engine.receiving(source, 1, 2_000, 0)))).containsExactly("b");
            server.bean(TaskRunner.class).beforeAdvance(source.account(), engine.clock.now() + 3_000);
            engine.clock.advance(Duration.ofSeconds(1));
            await().until(() -> engine.counts(target).visible() == 2);
            engine.clock.advance(Duration.ofSeconds(2));

            assertThat(ended(task)).returns(Status.COMPLETED, MoveTask::status).returns(4L, MoveTask::moved);
        } finally {
            engine.clock.release();
        }
    }

    @Test
    void aMoveTaskLosesNothingIfAnotherNodeHasPurgedItsDestination() {
        try (TestServer other = TestServer.on(server.database())) {
            // The task must run on the server whose view of the destination is out of date
            other.bean(ThreadPoolTaskScheduler.class).stop();
            for (QueueKind kind : QueueKind.values()) {
                Queue source = engine.create(Provider.AWS, kind, UnaryOperator.identity());
                Queue target = engine.create(Provider.AWS, kind, UnaryOperator.identity());
                send(source, "a", "b");
                other.bean(QueueService.class).purge(target.key());

                MoveTask done =
                        ended(tasks.start(source, target, null, 2, "a test").orElseThrow());

                assertThat(done).returns(Status.COMPLETED, MoveTask::status).returns(2L, MoveTask::moved);
                Queue purged = engine.queues.find(target.key()).orElseThrow();
                assertThat(bodies(engine.receive(purged, 10))).containsExactly("a", "b");
            }
        }
    }

    /** A receive that dead-letters a message locks its group in the source queue and then in the dead-letter queue. */
    @Test
    void aMoveTaskDoesNotDeadlockWithAReceiveThatDeadLetters() throws SQLException {
        Queue dead = engine.fifo();
        Queue origin = withDeadLetters(QueueKind.FIFO, dead);
        sendDeadLetter(origin, "dead");
        send(origin, "alive");
        try (Connection claim = server.database().connect()) {
            claim.setAutoCommit(false);
            assertThat(lock(claim, origin, "")).isTrue();
            MoveTask task = tasks.start(dead, null, null, 1, "a test").orElseThrow();
            await().until(server.database()::hasLockWaiter);

            await().until(() -> lock(claim, dead, "SKIP LOCKED"));

            claim.commit();
            assertThat(ended(task)).returns(Status.COMPLETED, MoveTask::status).returns(1L, MoveTask::moved);
        }
        assertThat(bodies(engine.receive(origin, 10))).containsExactly("alive", "dead");
    }

    @Test
    void aMoveTaskThatKeepsFailingDoesNotBlockOthers() {
        Queue broken = engine.standard();
        Queue sound = engine.standard();
        Queue target = engine.standard();
        engine.send(broken, "a");
        engine.send(sound, "b");
        JdbcTemplate jdbc = server.database().jdbc();
        server.database().createTriggers("""
                CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''refused''; END';
                CREATE TRIGGER refuse BEFORE DELETE ON delivery FOR EACH ROW WHEN (OLD.consumer_group_id = %d)
                EXECUTE FUNCTION refuse()
                """.formatted(broken.primary().id()));

        MoveTask stuck = tasks.start(broken, target, null, 1, "a test").orElseThrow();
        MoveTask task = tasks.start(sound, target, null, 1, "a test").orElseThrow();

        assertThat(ended(task).status()).isEqualTo(Status.COMPLETED);
        assertThat(bodies(engine.receive(target, 10))).containsExactly("b");
        assertThat(tasks.cancel(stuck.id())).isPresent();
        assertThat(ended(stuck)).returns(Status.CANCELLED, MoveTask::status).returns(0L, MoveTask::moved);
        jdbc.execute("DROP FUNCTION refuse CASCADE");
    }

    /** A moved message starts a new retention period, which an expired message must not get. */
    @Test
    void aMoveTaskDoesNotMoveExpiredMessages() {
        Queue source = engine.standard();
        Queue target = engine.standard();
        engine.send(source, "old");
        engine.clock.advance(PlainQueue.SETTINGS.retention());
        engine.send(source, "new");

        MoveTask done = ended(tasks.start(source, target, null, 2, "a test").orElseThrow());

        assertThat(done).returns(Status.COMPLETED, MoveTask::status).returns(1L, MoveTask::moved);
        assertThat(bodies(engine.receive(target, 10))).containsExactly("new");
    }

    private static MoveTask ended(MoveTask task) {
        return ended(tasks, task);
    }

    private static MoveTask ended(MoveTaskService tasks, MoveTask task) {
        return await().atMost(Duration.ofMinutes(1))
                .ignoreException(StoreUnavailableException.class) // when the machine is very busy
                .until(
                        () -> tasks.find(task.id()).orElseThrow(),
                        found -> found.status() != Status.RUNNING && found.status() != Status.CANCELLING);
    }

    private static boolean lock(Connection connection, Queue queue, String option) throws SQLException {
        try (Statement select = connection.createStatement();
                ResultSet locked = select.executeQuery(
                        "SELECT 1 FROM fifo_message_group WHERE queue_id = " + queue.id() + " FOR UPDATE " + option)) {
            return locked.next();
        }
    }

    private static Queue withDeadLetters(QueueKind kind, Queue dead) {
        return withDeadLetters(engine, kind, dead);
    }

    private static Queue withDeadLetters(EngineFixture engine, QueueKind kind, Queue dead) {
        return engine.create(
                Provider.AWS,
                kind,
                settings -> PlainQueue.withRedrive(new Redrive(dead.key().name(), 1)));
    }

    private static void send(Queue queue, String... bodies) {
        send(engine, queue, bodies);
    }

    /** Sends to a queue of either kind, to one message group. */
    private static void send(EngineFixture engine, Queue queue, String... bodies) {
        get(engine.messages.send(
                queue,
                Stream.of(bodies)
                        .map(body -> queue.isFifo()
                                ? NewMessage.fifo(bytes(body), Attributes.NONE, 0, "g", body)
                                : NewMessage.standard(bytes(body), Attributes.NONE, 0))
                        .toList()));
    }

    private static void sendDeadLetter(Queue queue, String body) {
        sendDeadLetter(engine, queue, body);
    }

    /** Sends a message that ends in the dead-letter queue. */
    private static void sendDeadLetter(EngineFixture engine, Queue queue, String body) {
        send(engine, queue, body);
        assertThat(get(engine.receiving(queue, 1, 0, 0))).hasSize(1);
        assertThat(engine.receive(queue, 1)).isEmpty();
    }
}
