package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.testtools.AccountService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.resilience.Breakpoint;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A change may have to wait for a lock of another server, while time passes. The next receive after its commit must
 * find the message.
 */
@Slow
class LateCommitIT {

    private static TestDatabase database;
    private static TestServer server;
    private static EngineFixture engine;

    @BeforeAll
    static void start() {
        database = TestPostgres.newDatabase();
        server = TestServer.on(database, "polyqueue.database.writers=2");
        engine = new EngineFixture(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSentMessageIsFoundRightAfterALateCommit(boolean fifo) throws SQLException {
        Queue queue = fifo ? engine.fifo() : engine.standard();
        byte[] body = EngineFixture.bytes("late");
        NewMessage message = fifo
                ? NewMessage.fifo(body, Attributes.NONE, 0, "group", "late")
                : NewMessage.standard(body, Attributes.NONE, 0);

        commitLate("LOCK TABLE active_consumer_group", queue, () -> engine.messages.send(queue, List.of(message)));

        assertThat(EngineFixture.bodies(engine.receive(queue, 1))).containsExactly("late");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReturnedMessageIsFoundRightAfterALateCommit(boolean fifo) throws SQLException {
        Queue queue = fifo ? engine.fifo() : engine.standard();
        send(queue, "returned");
        Receipt receipt = engine.receive(queue, 1).get(0).receipt();

        commitLate(
                lockMessages(queue),
                queue,
                () -> engine.messages.changeVisibility(
                        queue,
                        List.of(new VisibilityChange(receipt, 0)),
                        fifo ? ReceiptRule.IN_FLIGHT : ReceiptRule.ANY));

        assertThat(EngineFixture.bodies(engine.receive(queue, 1))).containsExactly("returned");
    }

    /** A send to two queues runs on the first one's writer, so claims on the second go on, and pass its message. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageThatCommitsBehindTheWatermarkIsFoundRightAway(boolean fifo) throws SQLException {
        Queue first = engine.standard();
        Queue second = fifo ? engine.fifo() : engine.standard();
        assertThat(second.id() - first.id())
                .as("the queues have different writers")
                .isOdd();
        byte[] body = EngineFixture.bytes("late");
        NewMessage message = fifo
                ? NewMessage.fifo(body, Attributes.NONE, 0, "group", "late")
                : NewMessage.standard(body, Attributes.NONE, 0);
        CompletableFuture<?> sent;
        try (Breakpoint inserted = new Breakpoint(database, fifo ? "INSERT ON fifo_delivery" : "INSERT ON delivery")) {
            sent = engine.messages.send(
                    List.of(new SendRequest(first, List.of()), new SendRequest(second, List.of(message))));
            inserted.awaitHit();
            ClockRegistry clocks = server.bean(ClockRegistry.class); // advancing it would clear the watermarks
            clocks.skipTo(EngineFixture.ACCOUNT, clocks.now(EngineFixture.ACCOUNT) + 10_000);
            assertThat(engine.receive(second, 1)).isEmpty();
        }
        EngineFixture.get(sent);

        assertThat(EngineFixture.bodies(engine.receive(second, 1))).containsExactly("late");
    }

    @Test
    void theNextMessageOfAGroupIsFoundRightAfterALateCommit() throws SQLException {
        Queue queue = engine.fifo();
        send(queue, "first");
        send(queue, "second");
        Receipt receipt = engine.receive(queue, 1).get(0).receipt();

        commitLate(
                lockMessages(queue),
                queue,
                () -> engine.messages.delete(queue, List.of(receipt), ReceiptRule.IN_FLIGHT));

        assertThat(EngineFixture.bodies(engine.receive(queue, 1))).containsExactly("second");
    }

    @Test
    void aQueueThatIsCreatedAndChangedWhileItsAccountIsPurgedTakesMessages() throws SQLException {
        engine.standard();
        CompletableFuture<?> purged;
        Queue changed;
        try (Breakpoint afterReadingQueues = new Breakpoint(database, "DELETE ON active_consumer_group")) {
            Queue created;
            try (Breakpoint afterLockingQueues = new Breakpoint(database, "UPDATE ON queue")) {
                purged = Background.run(() -> server.bean(AccountService.class).purge(EngineFixture.ACCOUNT));
                afterLockingQueues.awaitHit();
                created = engine.standard();
            }
            afterReadingQueues.awaitHit();
            changed = engine.queues
                    .change(created.key(), definition -> definition)
                    .orElseThrow();
        }
        EngineFixture.get(purged);

        engine.send(changed, "taken");

        assertThat(EngineFixture.bodies(engine.receive(changed, 1))).containsExactly("taken");
    }

    private static void send(Queue queue, String body) {
        if (queue.isFifo()) {
            engine.sendFifo(queue, "group", body, body);
        } else {
            engine.send(queue, body);
        }
    }

    /**
     * Delays a change with a lock until ten seconds after it began, and after an empty receive has moved the watermark.
     */
    private static void commitLate(String lock, Queue queue, Supplier<CompletableFuture<?>> change)
            throws SQLException {
        assertThat(engine.receive(queue, 1)).isEmpty();
        CompletableFuture<?> changed;
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(lock);
            changed = change.get();
            await().until(database::hasLockWaiter);
            engine.clock.advance(Duration.ofSeconds(10));
            connection.rollback();
        }
        EngineFixture.get(changed);
    }

    private static String lockMessages(Queue queue) {
        return "SELECT 1 FROM %s WHERE queue_id = %d FOR UPDATE"
                .formatted(queue.isFifo() ? "fifo_delivery" : "delivery", queue.id());
    }
}
