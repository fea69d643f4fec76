package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.testtools.AccountTime;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * No transaction's work grows with a backlog. A trigger counts the rows that each transaction deletes or changes, so
 * this needs a whole server. On Citus, it counts for each shard, because a step covers all of a worker's shards.
 */
@UsesExclusiveServer
class LargeBacklogIT {

    private static final int BACKLOG = 2_600;
    /** A receive may remove one row of each group for each message that it asks for, on top of a step's 1,000. */
    private static final int MAX_PER_TRANSACTION = 1_010;

    private static final List<String> TABLES = List.of("delivery", "fifo_delivery", "fifo_message_group", "payload");

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final JdbcTemplate jdbc = server.database().jdbc();
    private final EngineFixture engine = new EngineFixture(server);
    private final MessageMaintenanceService maintenance = server.bean(MessageMaintenanceService.class);

    @BeforeAll
    static void countRows() {
        TestDatabase database = SharedServer.EXCLUSIVE.get().database();
        database.createTriggers("""
                CREATE FUNCTION count_rows() RETURNS trigger LANGUAGE plpgsql AS $$
                DECLARE
                  counter text := 'counted.' || TG_TABLE_NAME;
                  total int := coalesce(nullif(current_setting(counter, true), ''), '0')::int + 1;
                BEGIN
                  PERFORM set_config(counter, total::text, true);
                  ASSERT total <= %d, 'one transaction changes too many rows of ' || TG_TABLE_NAME;
                  RETURN NULL;
                END $$""".formatted(MAX_PER_TRANSACTION));
        TABLES.forEach(table -> database.createTriggers("CREATE TRIGGER count_rows AFTER UPDATE OR DELETE ON " + table
                + " FOR EACH ROW EXECUTE FUNCTION count_rows()"));
    }

    @AfterAll
    static void stopCounting() {
        TestDatabase database = SharedServer.EXCLUSIVE.get().database();
        await().ignoreExceptions()
                .untilAsserted(() -> TABLES.forEach(
                        table -> database.createTriggers("DROP TRIGGER IF EXISTS count_rows ON " + table)));
        database.jdbc().execute("DROP FUNCTION count_rows");
    }

    /** How the messages are spread over message groups, channels or priorities. */
    enum Backlog {
        SQS(QueueVariant.SQS, i -> NewMessage.standard(bytes("x"), Attributes.NONE, 0)),
        ONE_MESSAGE_GROUP(QueueVariant.SQS_FIFO, i -> fifo("g")),
        FOUR_MESSAGE_GROUPS(QueueVariant.MNS_FIFO, i -> fifo("g" + i % 4)),
        CHANNELS(QueueVariant.OCI, i -> NewMessage.inChannel(bytes("x"), Attributes.NONE, Channel.named("c" + i % 4))),
        FIFO_CHANNELS(
                QueueVariant.OCI_FIFO,
                i -> NewMessage.inFifoChannel(
                        bytes("x"),
                        Attributes.NONE,
                        Channel.named("c" + i % 4),
                        UUID.randomUUID().toString())),
        PRIORITIES(QueueVariant.MNS, i -> new NewMessage(bytes("x"), Attributes.NONE, 0, 1 + i % 4, null, null, null));

        private final QueueVariant variant;

        @SuppressWarnings("ImmutableEnumChecker")
        private final IntFunction<NewMessage> message;

        Backlog(QueueVariant variant, IntFunction<NewMessage> message) {
            this.variant = variant;
            this.message = message;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBacklogExpiresInStepsAndTheYoungMessagesStay(Backlog backlog) {
        Queue queue = expired(backlog);
        send(queue, 1, backlog.message);

        server.withoutJobs(() -> {
            await().untilAsserted(() -> {
                maintenance.removeExpired();
                assertThat(rows(queue)).isOne();
            });

            assertThat(engine.receive(queue, 10)).hasSize(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aReceiveGetsThroughAnExpiredBacklogInSteps(Backlog backlog) {
        Queue queue = expired(backlog);
        send(queue, 1, backlog.message);

        assertThat(get(engine.receiving(queue, 2, 30_000, 15_000))).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_MESSAGE_GROUP", "FOUR_MESSAGE_GROUPS"})
    void aReceiveThatStopsHalfwayLeavesTheRestToTheBackgroundExpiry(Backlog backlog) {
        Queue queue = backlog.variant.create(engine);
        send(queue, BACKLOG, backlog.message);
        engine.clock.advance(Duration.ofMinutes(2));
        send(queue, 1, i -> fifo("young"));
        Queue shorter = withRetentionOfAMinute(queue);

        assertThat(engine.receive(shorter, 1)).hasSize(1);

        await().untilAsserted(() -> {
            maintenance.removeExpired();
            assertThat(rows(queue)).isOne();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aTestsClockExpiresABacklogInSteps(Backlog backlog) {
        Queue queue = backlog.variant.create(engine);
        send(queue, BACKLOG, backlog.message);

        server.bean(AccountTime.class).advance(queue.account(), Duration.ofDays(5));

        assertThat(rows(queue)).isZero();
    }

    /** A group that looked as if it had been empty for a whole retention period would never be removed. */
    @Test
    void aMessageGroupThatEndsWithAStepCountsAsEmptyFromNow() {
        Queue queue = engine.fifo();
        send(queue, 1_000, Backlog.ONE_MESSAGE_GROUP.message);
        engine.clock.advance(Duration.ofDays(5));
        long expiredAt = engine.clock.now();

        await().until(() -> maintenance.removeExpired() == 0 && rows(queue) == 0);

        assertThat(jdbc.queryForList(
                        MessageSql.expand(
                                "SELECT 1 FROM fifo_message_group WHERE queue_id = ? AND ready_at < ${emptySince(?)}"),
                        queue.id(),
                        expiredAt))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CHANNELS", "FIFO_CHANNELS"})
    void channelsArePurgedInSteps(Backlog backlog) {
        Queue queue = backlog.variant.create(engine);
        send(queue, BACKLOG, backlog.message);
        List<Channel> channels =
                Stream.of("c0", "c1", "c2", "c0").map(Channel::named).toList();

        engine.messages.purge(queue, List.of(queue.primary()), channels);

        assertThat(rows(queue)).isEqualTo(BACKLOG / 4);
    }

    @Test
    void sharedPayloadsAreRemovedInStepsEvenBehindThoseThatAreStillNeeded() {
        Queue queue = engine.addGroup(
                        engine.channelled(0), new ConsumerGroupDraft("other", true, ConsumerGroupDefinition.ALL))
                .orElseThrow();
        send(queue, 1_100, Backlog.SQS.message);
        send(queue, BACKLOG, Backlog.CHANNELS.message);
        List<Channel> channels =
                Stream.of("c0", "c1", "c2", "c3").map(Channel::named).toList();
        engine.messages.purge(queue, queue.allConsumerGroups(), channels);

        await().untilAsserted(() -> {
            maintenance.removeSettledPayloads();
            assertThat(jdbc.queryForObject(
                            "SELECT count(*) FROM payload WHERE queue_id = ?", Integer.class, queue.id()))
                    .isEqualTo(1_100);
        });
    }

    @Test
    void aNewDelayLeavesAFifoBacklogAlone() {
        Queue queue = engine.fifo();
        send(queue, BACKLOG, i -> fifo("g" + i));
        engine.clock.advance(Duration.ofMinutes(2));
        send(queue, 1, i -> fifo("recent"));

        Queue delayed = engine.queues
                .change(queue.key(), old -> old.withSettings(PlainQueue.withDelay(Duration.ofMinutes(1))))
                .orElseThrow();

        assertThat(engine.counts(delayed)).isEqualTo(new MessageCounts(BACKLOG, 0, 1));
        engine.queues.delete(queue.key());
    }

    private Queue expired(Backlog backlog) {
        Queue queue = backlog.variant.create(engine);
        send(queue, BACKLOG, backlog.message);
        engine.clock.advance(Duration.ofMinutes(2));
        return withRetentionOfAMinute(queue);
    }

    private Queue withRetentionOfAMinute(Queue queue) {
        return engine.queues
                .change(queue.key(), old -> old.withSettings(old.settings().withRetention(Duration.ofMinutes(1))))
                .orElseThrow();
    }

    private void send(Queue queue, int count, IntFunction<NewMessage> message) {
        get(engine.messages.send(
                queue, IntStream.range(0, count).mapToObj(message).toList()));
    }

    private static NewMessage fifo(String messageGroup) {
        return new NewMessage(bytes("x"), Attributes.NONE, 0, 0, null, messageGroup, null);
    }

    private int rows(Queue queue) {
        String table = queue.isFifo() ? "fifo_delivery" : "delivery";
        return jdbc.queryForObject("SELECT count(*) FROM " + table + " WHERE queue_id = ?", Integer.class, queue.id());
    }
}
