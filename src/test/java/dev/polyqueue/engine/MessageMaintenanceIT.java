package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.testtools.AccountService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Maintenance removes all rows that are no longer needed, and no others. */
@UsesExclusiveServer
class MessageMaintenanceIT {

    private static TestServer server;
    private static EngineFixture engine;
    private static MessageMaintenanceService maintenance;
    private static JdbcTemplate jdbc;

    @BeforeAll
    static void start() {
        server = SharedServer.EXCLUSIVE.get();
        engine = new EngineFixture(server);
        maintenance = server.bean(MessageMaintenanceService.class);
        jdbc = server.database().jdbc();
    }

    @Test
    void expiredMessagesAndDeduplicationIdsAreRemoved() {
        Queue standard = engine.standard();
        Queue fifo = engine.fifo();
        engine.send(standard, "a", "b");
        engine.sendFifo(fifo, "g", "d1", "a");
        engine.clock.advance(Duration.ofDays(3));
        engine.send(standard, "young");
        engine.sendFifo(fifo, "g", "d2", "young");
        removeAll(maintenance::removeExpired);
        removeAll(maintenance::removeExpiredFifoState);
        assertThat(rows("fifo_deduplication", fifo))
                .as("kept until all accounts have reached their time")
                .isEqualTo(2);
        assertThat(rows("delivery", standard)).isEqualTo(3);
        assertThat(rows("fifo_delivery", fifo)).isEqualTo(2);

        engine.clock.advance(Duration.ofDays(1).plusSeconds(1));
        removeUntil(maintenance::removeExpired, () -> {
            assertThat(rows("delivery", standard)).isEqualTo(1);
            assertThat(rows("fifo_delivery", fifo)).isEqualTo(1);
        });

        assertThat(EngineFixture.bodies(engine.receive(fifo, 10))).containsExactly("young");
        // Not real time: an earlier test may have left an account with a frozen clock on this server
        long earliest = server.bean(ClockRegistry.class).times().earliest();
        jdbc.update("UPDATE fifo_deduplication SET expires_at = ? WHERE deduplication = 'd1'", earliest - 1_000);
        removeUntil(
                maintenance::removeExpiredFifoState,
                () -> assertThat(rows("fifo_deduplication", fifo)).isEqualTo(1));
    }

    @Test
    void messagesOfPurgedAndDeletedQueuesAreRemoved() {
        Queue purged = engine.standard();
        Queue deleted = engine.fifo();
        engine.send(purged, "a");
        engine.sendFifo(deleted, "g", "d", "a");
        engine.queues.purge(purged.key());
        engine.queues.delete(deleted.key());
        assertThat(rows("delivery", purged) + rows("fifo_delivery", deleted)).isEqualTo(2);

        jdbc.update("UPDATE discarded_consumer_group SET since = since - 11000");

        removeUntil(maintenance::removeDiscarded, () -> {
            assertThat(rows("delivery", purged)).isZero();
            for (String table : new String[] {"fifo_delivery", "fifo_message_group", "fifo_deduplication"}) {
                assertThat(rows(table, deleted)).isZero();
            }
            assertThat(jdbc.queryForObject("SELECT count(*) FROM discarded_consumer_group", Integer.class))
                    .isZero();
        });
    }

    @Test
    void oneStepForgetsManyEmptyConsumerGroups() {
        Queue queue = engine.standard();
        for (int i = 0; i < 20; i++) {
            engine.queues.purge(queue.key());
        }
        JdbcTemplate own = server.bean(JdbcTemplate.class);

        // In one transaction, so that the server's own job cannot take the groups
        new TransactionTemplate(server.bean(PlatformTransactionManager.class)).executeWithoutResult(transaction -> {
            transaction.setRollbackOnly();
            own.update("DELETE FROM discarded_consumer_group WHERE queue_id <> ?", queue.id());
            int groups = own.update("UPDATE discarded_consumer_group SET since = 0");

            assertThat(maintenance.removeDiscarded()).isEqualTo(groups).isGreaterThan(1);
            assertThat(own.queryForList("SELECT 1 FROM discarded_consumer_group"))
                    .isEmpty();
        });
    }

    @Test
    void theBodiesOfADeletedQueueAreRemovedButNotThoseOfAPurgedGroupsQueue() {
        ConsumerGroupDraft second = new ConsumerGroupDraft("second", false, ConsumerGroupDefinition.ALL);
        Queue deleted = engine.addGroup(engine.standard(), second).orElseThrow();
        Queue purged = engine.addGroup(engine.standard(), second).orElseThrow();
        engine.send(deleted, "a");
        engine.send(purged, "b");
        engine.queues.delete(deleted.key());
        engine.queues.purge(purged.key(), group -> group.id() == group(purged));

        jdbc.update("UPDATE discarded_consumer_group SET since = since - 11000");

        String payloads = "SELECT 1 FROM payload WHERE queue_id = ?";
        removeUntil(
                maintenance::removeDiscarded,
                () -> assertThat(jdbc.queryForList("SELECT 1 FROM discarded_consumer_group"))
                        .isEmpty());
        assertThat(jdbc.queryForList(payloads, deleted.id())).isEmpty();
        assertThat(jdbc.queryForList(payloads, purged.id())).hasSize(1);
    }

    @Test
    void aDeletedAccountLeavesNoRows() {
        AccountService accounts = server.bean(AccountService.class);
        Queue queue = engine.standard();
        engine.send(queue, "a");

        accounts.delete(queue.account());
        jdbc.update("UPDATE discarded_consumer_group SET since = since - 11000");

        removeUntil(maintenance::removeDiscarded, () -> {
            for (String table : new String[] {"delivery", "active_consumer_group"}) {
                assertThat(jdbc.queryForList("SELECT 1 FROM " + table + " WHERE queue_id = ?", queue.id()))
                        .isEmpty();
            }
        });
    }

    @Test
    void recordsOfVisibilityChangesAreRemovedAfterTheirMessages() {
        Queue queue = engine.standard();
        engine.send(queue, "a", "b");
        for (Delivery delivery : engine.receive(queue, 2)) {
            engine.change(queue, delivery.receipt(), 60_000, ReceiptRule.ANY);
        }
        jdbc.update(
                "DELETE FROM delivery WHERE id = (SELECT min(id) FROM delivery WHERE consumer_group_id = ?)",
                group(queue));
        removeUntil(
                maintenance::removeOldMoves,
                () -> assertThat(rows("moved_delivery", queue)).isEqualTo(1));
    }

    @Test
    void anOutdatedRecordStaysIfAMoveRenewsItMeanwhile() {
        Queue queue = engine.standard();
        engine.send(queue, "a");
        engine.change(queue, engine.receive(queue, 1).getFirst().receipt(), 60_000, ReceiptRule.ANY);
        String move = "UPDATE %s SET visible_at = %d WHERE queue_id = " + queue.id();
        server.withoutJobs(() -> {
            jdbc.update(move.formatted("moved_delivery", 1));
            try (HeldLock mover = new HeldLock(server.database(), move.formatted("delivery", 2))) {
                mover.execute(move.formatted("moved_delivery", 2));
                CompletableFuture<Void> sweep = Background.run(() -> removeAll(maintenance::removeOldMoves));
                mover.awaitWaiterOnAnyNode();
                mover.commit();
                Background.result("the sweep", sweep);
            }
        });

        assertThat(rows("moved_delivery", queue)).isOne();
    }

    @Test
    void bodiesAreRemovedWhenAllConsumerGroupsHaveDeletedTheMessage() {
        Queue queue = engine.standard();
        queue = engine.addGroup(queue, new ConsumerGroupDraft("second", false, ConsumerGroupDefinition.ALL))
                .orElseThrow();
        engine.send(queue, "a", "b");
        Queue both = queue;
        var first = get(engine.messages.receive(new Receive(both, both.primary(), 2, 30_000, 0, () -> true, null)));
        first.forEach(delivery -> engine.delete(both, delivery.receipt(), ReceiptRule.ANY));
        var second = get(engine.messages.receive(
                new Receive(both, both.consumerGroup("second").orElseThrow(), 1, 30_000, 0, () -> true, null)));
        second.forEach(delivery -> engine.delete(both, delivery.receipt(), ReceiptRule.ANY));

        String payloads = "SELECT count(*) FROM payload WHERE queue_id = ?";
        // This sweep counts the bodies that it has checked, so it never runs out of work while one is left.
        await().pollInSameThread().untilAsserted(() -> {
            maintenance.removeSettledPayloads();
            assertThat(jdbc.queryForObject(payloads, Integer.class, both.id())).isEqualTo(1);
        });
    }

    /**
     * A sweep can find nothing although work is left: it skips the rows that the server's own jobs have locked, and
     * some sweeps take turns among all queues, including those of earlier tests.
     */
    private static void removeUntil(IntSupplier sweep, ThrowingRunnable assertion) {
        await().pollInSameThread().pollDelay(Duration.ZERO).untilAsserted(() -> {
            removeAll(sweep);
            assertion.run();
        });
    }

    private static void removeAll(IntSupplier sweep) {
        for (int idle = 0; idle < 2; ) {
            idle = sweep.getAsInt() == 0 ? idle + 1 : 0;
        }
    }

    private static int group(Queue queue) {
        return queue.primary().id();
    }

    private static int rows(String table, Queue queue) {
        Integer count = jdbc.queryForObject(
                "SELECT count(*) FROM " + table + " WHERE consumer_group_id = ?", Integer.class, group(queue));
        return count == null ? 0 : count;
    }
}
