package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.QueueVariant.Route;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.account.AccountAttributesService;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.bulk.TaskOrigin;
import dev.polyqueue.engine.function.CreatedFunction;
import dev.polyqueue.engine.function.CreatedFunctionService;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.function.RemoteFunction;
import dev.polyqueue.engine.function.RemoteFunction.Handler;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.testtools.AccountService;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The locks that a transaction waits for. Each test holds a row, as another server would, and expects a call to wait
 * for it before doing anything that depends on it.
 *
 * @see SkipLockedIT
 */
class RowLocksIT {

    private final TestServer server = TestServer.shared();
    private final TestDatabase database = server.database();
    private final EngineFixture engine = EngineFixture.withClock();
    private final String account = engine.clock.account();
    private final BulkTaskService bulkTasks = server.bean(BulkTaskService.class);

    /** Whatever changes a FIFO queue's messages locks their message group first. */
    @Nested
    class MessageGroups {

        private final Queue queue = engine.fifo();

        @BeforeEach
        void send() {
            engine.sendFifo(queue, "g", "first", "first");
        }

        /** The queue's row stands in for the message group, which has none yet. */
        @Test
        void twoServersTakeTurnsStartingAMessageGroup() {
            assertLocksFirst("active_consumer_group", () -> engine.sendFifo(queue, "new", "second", "second"));
        }

        @Test
        void aSendWaitsForItsMessageGroup() {
            assertLocksGroupFirst(() -> engine.sendFifo(queue, "g", "second", "second"));
        }

        @Test
        void aDeletionWaitsForItsMessageGroup() {
            Receipt receipt = engine.receive(queue, 1).get(0).receipt();

            assertThat(assertLocksGroupFirst(() -> engine.delete(queue, receipt, ReceiptRule.IN_FLIGHT)))
                    .isEqualTo(Settled.Outcome.DONE);
        }

        @Test
        void aVisibilityChangeWaitsForItsMessageGroup() {
            Receipt receipt = engine.receive(queue, 1).get(0).receipt();

            assertLocksGroupFirst(() -> engine.change(queue, receipt, 0, ReceiptRule.IN_FLIGHT));

            assertThat(bodies(engine.receive(queue, 1))).containsExactly("first");
        }

        @ParameterizedTest
        @ValueSource(strings = {"receive_attempt", "fifo_message_group"})
        void aRepeatedReceiveWaitsForItsAttemptAndItsMessageGroup(String table) {
            Supplier<List<Delivery>> receive = () ->
                    get(engine.messages.receive(new Receive(queue, queue.primary(), 1, 30_000, 0, () -> true, "try")));
            assertThat(receive.get()).hasSize(1);

            assertThat(bodies(assertLocksFirst(table, receive))).containsExactly("first");
        }

        @ParameterizedTest
        @EnumSource(names = {"DELETE", "RELEASE", "REDRIVE"})
        void aBulkActionWaitsForItsMessageGroups(BulkAction action) {
            List<MessagePosition> seen = engine.positions(queue, queue.primary());

            assertLocksGroupFirst(() -> bulkTasks.apply(queue, queue.primary(), action, seen));
        }

        @Test
        void aNewDelayWaitsForTheMessageGroups() {
            QueueSettings delayed = PlainQueue.withDelay(Duration.ofMinutes(1));

            assertLocksGroupFirst(() -> engine.queues.change(queue.key(), old -> old.withSettings(delayed)));
        }

        @Test
        void expiryByATestsClockWaitsForTheMessageGroups() {
            long later = engine.clock.now() + Duration.ofDays(5).toMillis();

            assertLocksGroupFirst(() -> {
                server.bean(AccountService.class).removeExpired(account, later);
                return true;
            });
        }

        private <T> T assertLocksGroupFirst(Supplier<T> call) {
            return assertLocksFirst("fifo_message_group", call);
        }

        private <T> T assertLocksFirst(String table, Supplier<T> call) {
            String ofQueue = " WHERE queue_id = " + queue.id();
            return assertLocksBefore(table + ofQueue, "fifo_delivery" + ofQueue, call);
        }
    }

    /** A channel of an OCI FIFO queue is a message group, and so is the same channel among its dead letters. */
    @Nested
    class FifoChannels {

        @Test
        void aPurgeWaitsForItsChannels() {
            Queue queue = QueueVariant.OCI_FIFO.create(engine);
            QueueVariant.OCI_FIFO.send(engine, queue, "a");
            String ofQueue = " WHERE queue_id = " + queue.id();

            assertLocksBefore("fifo_message_group" + ofQueue, "fifo_delivery" + ofQueue, () -> {
                engine.messages.purge(queue, List.of(queue.primary()), List.of(Channel.named("a")));
                return true;
            });

            assertThat(engine.receive(queue, 1)).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void aRedriveWaitsForItsChannelAtBothEnds(boolean destination) {
            Route route = deadLetter(QueueVariant.OCI_FIFO);
            Queue queue = route.source();
            engine.sendFifo(queue, "dead", "later", "later");
            List<MessagePosition> seen = engine.positions(queue, route.deadLetters());
            String ofQueue = " WHERE queue_id = " + queue.id();
            int held = (destination ? queue.primary() : route.deadLetters()).id();

            assertLocksBefore(
                    "fifo_message_group" + ofQueue + " AND consumer_group_id = " + held,
                    "fifo_delivery" + ofQueue,
                    () -> bulkTasks.apply(queue, route.deadLetters(), BulkAction.REDRIVE, seen));

            assertThat(bodies(engine.receive(queue, 10))).containsExactly("later", "dead");
        }
    }

    /** A message that is moved into a queue while another server purges it must not be lost with the old messages. */
    @Nested
    class Purges {

        @ParameterizedTest
        @EnumSource(names = {"SQS", "SQS_FIFO", "OCI_FIFO", "MNS", "MNS_FIFO"})
        void aRedriveWaitsForAPurgeOfItsDestination(QueueVariant variant) {
            Route route = deadLetter(variant);

            assertThat(redriveDuringPurge(route)).isEqualTo(new BulkResult(1, 0, 0));

            Queue purged = engine.queues.findAgain(route.source()).orElseThrow();
            assertThat(bodies(engine.receive(purged, 1))).containsExactly("dead");
        }

        @Test
        void aDeadLetterStaysIfItsConsumerGroupIsPurgedDuringTheRedrive() {
            Route route = deadLetter(QueueVariant.OCI);

            assertThat(redriveDuringPurge(route)).isEqualTo(new BulkResult(0, 1, 0));

            assertThat(bodies(engine.receive(route.target(), route.deadLetters(), 1)))
                    .containsExactly("dead");
        }

        @ParameterizedTest
        @EnumSource(names = {"OCI", "OCI_FIFO"})
        void aRedriveDoesNotBringBackADeadLetterThatIsBeingPurged(QueueVariant variant) {
            Route route = deadLetter(variant);

            assertThat(redriveDuringPurge(route, route.deadLetters().id())).isEqualTo(new BulkResult(0, 1, 0));

            assertThat(engine.receive(route.source(), 1)).isEmpty();
        }

        @ParameterizedTest
        @EnumSource(names = {"OCI", "OCI_FIFO"})
        void aServerThatHasMissedAPurgeDoesNotRedriveItsDeadLetters(QueueVariant variant) {
            Route route = deadLetter(variant);
            List<MessagePosition> seen = engine.positions(route.target(), route.deadLetters());
            engine.queues.purge(route.target().key(), group -> group.isDeadLetterGroup());

            assertThat(bulkTasks.apply(route.target(), route.deadLetters(), BulkAction.REDRIVE, seen))
                    .isEqualTo(new BulkResult(0, 1, 0));

            assertThat(engine.receive(route.source(), 1)).isEmpty();
        }

        @Test
        void anAccountsPurgeWaitsForItsQueues() {
            long id = engine.standard().id();

            assertLocksBefore("queue WHERE id = " + id, "consumer_group WHERE queue_id = " + id, () -> {
                server.bean(AccountService.class).purge(account);
                return true;
            });
        }

        private BulkResult redriveDuringPurge(Route route) {
            return redriveDuringPurge(route, route.source().primary().id());
        }

        private BulkResult redriveDuringPurge(Route route, int consumerGroupId) {
            List<MessagePosition> seen = engine.positions(route.target(), route.deadLetters());
            int newId = database.jdbc().queryForObject("SELECT nextval('consumer_group_number')", Integer.class);
            String purge = """
                    UPDATE queue SET version = version + 1 WHERE id = %1$d;
                    UPDATE consumer_group SET consumer_group_id = %3$d WHERE consumer_group_id = %2$d;
                    UPDATE active_consumer_group SET queue_version = queue_version + 1 WHERE queue_id = %1$d;
                    UPDATE active_consumer_group SET consumer_group_id = %3$d
                    WHERE queue_id = %1$d AND consumer_group_id = %2$d
                    """.formatted(route.source().id(), consumerGroupId, newId);
            return after(purge, () -> bulkTasks.apply(route.target(), route.deadLetters(), BulkAction.REDRIVE, seen));
        }
    }

    /** A change reads its row only after the previous change has committed, so that it does not undo that one. */
    @Nested
    class Changes {

        private final FunctionService functions = server.bean(FunctionService.class);
        private final FunctionKey function = new FunctionKey(account, "engine-test", "f");
        private final String ofAccount = " WHERE account = '" + account + "'";

        @Test
        void aQueueKeepsAnotherServersChange() {
            Queue queue = engine.standard();

            Optional<Queue> changed = after(
                    "UPDATE queue SET tags = '{\"other\": \"1\"}'" + ofAccount,
                    () -> engine.queues.change(queue.key(), old -> old.withAttributes(Map.of("own", "1"))));

            assertThat(changed.orElseThrow().definition().tags()).containsKey("other");
        }

        @Test
        void aTopicKeepsAnotherServersChange() {
            TopicService topics = server.bean(TopicService.class);
            TopicKey key = new TopicKey(Provider.ALIBABA, account, "engine-test", "t");
            topics.create(key, new TopicDefinition(1_024, Duration.ofDays(1), Map.of()));

            Optional<Topic> changed = after(
                    "UPDATE topic SET tags = '{\"other\": \"1\"}'" + ofAccount,
                    () -> topics.change(key, UnaryOperator.identity()));

            assertThat(changed.orElseThrow().definition().tags()).containsKey("other");
        }

        @Test
        void aMappingKeepsAnotherServersChange() {
            MappingDefinition disabled =
                    new MappingDefinition("f", false, 1, Duration.ZERO, false, List.of(), null, Map.of(), Map.of());
            UUID id = functions.createMapping(engine.standard().key(), disabled).id();

            Optional<EventSourceMapping> changed = after(
                    "UPDATE event_source_mapping SET batch_size = 7" + ofAccount,
                    () -> functions.changeMapping(id, old -> old.withTags(Map.of("own", "1"))));

            assertThat(changed.orElseThrow().definition().batchSize()).isEqualTo(7);
            functions.deleteMapping(id);
        }

        @Test
        void aFunctionKeepsAnotherServersChange() {
            functions.createFunction(function, FunctionDefinition.DEFAULT);

            Optional<RemoteFunction> changed = after(
                    "UPDATE remote_function SET concurrency = 7" + ofAccount,
                    () -> functions.setHandler(function, handler()));

            assertThat(changed.orElseThrow().definition().concurrency()).isEqualTo(7);
        }

        @Test
        void removingAHandlerLeavesTheOneThatHasReplacedIt() {
            functions.createFunction(function, FunctionDefinition.DEFAULT);
            Handler old = handler();
            functions.setHandler(function, old);

            assertThat(after(
                            "UPDATE remote_function SET handler_id = gen_random_uuid()" + ofAccount,
                            () -> functions.removeHandler(old.id())))
                    .isEmpty();
        }

        @Test
        void onlyOneServerDeletesACreatedFunction() {
            CreatedFunctionService created = server.bean(CreatedFunctionService.class);
            created.put(new CreatedFunction(function, null), 1);

            assertThat(after("DELETE FROM created_function" + ofAccount, () -> created.delete(function)))
                    .isFalse();
        }

        @Test
        void anAccountKeepsAnotherServersAttributes() {
            AccountAttributesService attributes = server.bean(AccountAttributesService.class);
            Account key = new Account(Provider.ALIBABA, account, "engine-test");
            attributes.change(key, Map.of());

            after("UPDATE account_attributes SET attributes = '{\"other\": \"1\"}'" + ofAccount, () -> {
                attributes.change(key, Map.of("own", "1"));
                return true;
            });

            assertThat(attributes.attributes(key)).containsOnlyKeys("other", "own");
        }

        @Test
        void aRedriveThatAnotherServerCompletesCannotBeCancelled() {
            MoveTaskService tasks = server.bean(MoveTaskService.class);
            Queue source = engine.standard();
            engine.send(source, "a", "b", "c");
            // The clock is frozen, so at one message a second, the task never ends
            String id = tasks.start(source, engine.standard(), 1, 3, "a test")
                    .orElseThrow()
                    .id();

            assertThat(after("UPDATE move_task SET status = 'COMPLETED'" + ofAccount, () -> tasks.cancel(id)))
                    .isEmpty();
        }

        @Test
        void aBulkTaskThatAnotherServerCancelsDoesNotStart() {
            Queue queue = engine.standard();
            BulkTask task = bulkTasks.create(
                    queue,
                    queue.primary(),
                    BulkAction.DELETE,
                    null,
                    new TaskOrigin("a test", null, Map.of(), null),
                    false);
            bulkTasks.selected(task, null);

            assertThat(after(
                            "UPDATE bulk_task SET status = 'CANCELLED'" + ofAccount,
                            () -> bulkTasks.start(task.id(), null)))
                    .isFalse();
        }

        private static Handler handler() {
            return new Handler(UUID.randomUUID(), SharedServer.NO_FUNCTION, null);
        }
    }

    private Route deadLetter(QueueVariant variant) {
        Route route = variant.createWithDeadLetters(engine);
        variant.send(engine, route.source(), "dead");
        get(engine.receiving(route.source(), 1, 0, 0));
        await().until(() -> engine.receive(route.source(), 1).isEmpty()
                && engine.positions(route.target(), route.deadLetters()).size() == 1);
        return route;
    }

    /** Makes a call wait for another server's uncommitted change, commits that, and returns the call's result. */
    private <T> T after(String change, Supplier<T> call) {
        try (HeldLock other = new HeldLock(database, change)) {
            CompletableFuture<T> result = other.block(call);
            other.commit();
            return get(result);
        }
    }

    /**
     * Expects a call to wait for some rows before it touches others, and returns its result.
     *
     * @param locked a table and a condition, as is {@code untouched}
     */
    private <T> T assertLocksBefore(String locked, String untouched, Supplier<T> call) {
        CompletableFuture<T> result;
        try (HeldLock other = HeldLock.on(database, locked)) {
            result = other.block(call);
            other.execute("SELECT FROM " + untouched + " FOR UPDATE NOWAIT");
        }
        return get(result);
    }
}
