package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.message.store.VisibilityWindow;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * As long as a transaction with an old snapshot is open, such as that of pg_dump, PostgreSQL keeps every version of
 * every row, and all index entries. The rows of deleted messages must not make a queue slower.
 */
@EnabledOnOs(OS.LINUX)
@Extended
class OldSnapshotIT {

    private static final int MESSAGES = 10_000;
    private static final int MESSAGE_GROUPS = 20;
    private static final int SAMPLE = 100;
    private static final double MAX_RATIO = 3;

    private static final Channel CHANNEL = Channel.named("channel");

    private static TestServer server;
    private static EngineFixture engine;
    private static Connection snapshot;
    private static Connection observer;
    private static int sent;

    @BeforeAll
    static void start() throws SQLException {
        TestDatabase database = TestPostgres.newDatabase();
        server = TestServer.on(database);
        engine = new EngineFixture(server);
        observer = database.connect();
        snapshot = database.connect();
        snapshot.setAutoCommit(false);
        snapshot.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        try (Statement first = snapshot.createStatement()) {
            first.execute("SET idle_in_transaction_session_timeout = 0");
            first.executeQuery("SELECT count(*) FROM queue").close();
        }
    }

    @AfterAll
    static void stop() throws SQLException {
        snapshot.close();
        observer.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"standard", "FIFO", "OCI", "OCI FIFO"})
    void aLongRunningTransactionDoesNotSlowDownQueues(String kind) {
        Queue queue = switch (kind) {
            case "FIFO" -> engine.fifo();
            case "OCI" -> engine.channelled(0);
            case "OCI FIFO" -> engine.channelled(QueueKind.FIFO, 0);
            default -> engine.standard();
        };
        work(queue); // the first statements are planned
        long before = work(queue);

        for (int i = 0; i < MESSAGES; i += MESSAGE_GROUPS) {
            exchange(queue, MESSAGE_GROUPS);
        }

        double ratio = (double) work(queue) / before;
        assertThat(ratio)
                .as("processor time for a message, compared to the beginning")
                .isLessThan(MAX_RATIO);
    }

    /** Each receiver that begins to wait asks when the next message becomes visible. */
    @ParameterizedTest
    @EnumSource(Bucketing.class)
    void aLongRunningTransactionDoesNotSlowDownWaitingReceivers(Bucketing bucketing) throws SQLException {
        Queue queue = engine.create(
                Provider.AWS,
                QueueKind.STANDARD,
                plain -> new QueueSettings(
                        Duration.ZERO,
                        Duration.ofSeconds(30),
                        Duration.ofDays(1),
                        Duration.ZERO,
                        1 << 20,
                        null,
                        DeduplicationScope.QUEUE,
                        QueueSettings.DEFAULT_DEDUPLICATION_WINDOW,
                        bucketing));
        lookAhead(queue);
        long before = lookAhead(queue);

        try (Statement statement = observer.createStatement()) {
            statement.execute("""
                    INSERT INTO delivery (queue_id, consumer_group_id, visible_at, id, sent_at, body)
                    SELECT %1$d, %2$d, 1, id, 1, '' FROM generate_series(1, 100000) AS id;
                    DELETE FROM delivery WHERE queue_id = %1$d AND consumer_group_id = %2$d
                    """.formatted(queue.id(), queue.primary().id()));
        }

        assertThat((double) lookAhead(queue) / before).isLessThan(MAX_RATIO);
    }

    private static long lookAhead(Queue queue) {
        long now = server.bean(ClockRegistry.class).now(queue.account());
        VisibilityWindow window = new VisibilityWindow(queue, queue.primary().id(), null, now, now + 1_000);
        long before = processorTime();
        for (int i = 0; i < 10 * SAMPLE; i++) {
            EngineFixture.get(server.bean(MessageStore.class).nextVisible(List.of(window)));
        }
        return processorTime() - before;
    }

    /** The processor time, in nanoseconds, that the database takes for some messages one after another. */
    private static long work(Queue queue) {
        long before = processorTime();
        for (int i = 0; i < SAMPLE; i++) {
            exchange(queue, 1);
        }
        return processorTime() - before;
    }

    private static long processorTime() {
        try (Statement statement = observer.createStatement();
                ResultSet processes = statement.executeQuery("SELECT pid FROM pg_stat_activity"
                        + " WHERE datname = current_database() AND application_name LIKE 'polyqueue%'")) {
            long time = 0;
            while (processes.next()) {
                String used = Files.readString(Path.of("/proc/" + processes.getInt(1) + "/schedstat"));
                time += Long.parseLong(used.substring(0, used.indexOf(' ')));
            }
            return time;
        } catch (SQLException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Sends messages, each to another message group or all to one FIFO channel, receives and deletes them. */
    private static void exchange(Queue queue, int messages) {
        int first = sent;
        sent += messages;
        EngineFixture.get(engine.messages.send(
                queue,
                IntStream.range(0, messages)
                        .mapToObj(i -> message(queue, "group " + i, "message " + (first + i)))
                        .toList()));
        for (int left = messages; left > 0; ) {
            Channel filter = queue.hasFifoChannels() && first % 2 == 0 ? CHANNEL : null;
            Receive receive =
                    new Receive(queue, queue.primary(), filter, left, Receive.ANY_SIZE, 30_000, 0, () -> true, null);
            List<Receipt> receipts = EngineFixture.get(engine.messages.receive(receive)).stream()
                    .map(Delivery::receipt)
                    .toList();
            EngineFixture.get(
                    engine.messages.delete(queue, receipts, queue.isFifo() ? ReceiptRule.IN_FLIGHT : ReceiptRule.ANY));
            left -= receipts.size();
        }
    }

    private static NewMessage message(Queue queue, String messageGroup, String body) {
        byte[] bytes = EngineFixture.bytes(body);
        if (queue.hasFifoChannels()) {
            return NewMessage.inFifoChannel(bytes, Attributes.NONE, CHANNEL, body);
        }
        return queue.isFifo()
                ? NewMessage.fifo(bytes, Attributes.NONE, 0, messageGroup, body)
                : NewMessage.standard(bytes, Attributes.NONE, 0);
    }
}
