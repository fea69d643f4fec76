package dev.polyqueue.engine.message.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceRepository.Discarded;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Cleaning up skips the rows that a request or another server has locked, and leaves those that are still needed. */
class MessageMaintenanceRepositoryIT {

    private static final TestDatabase DATABASE = TestPostgres.newDatabaseWithTables();
    private static final Shard<MaintainedConsumerGroup> QUEUE =
            Shard.of(1, List.of(new MaintainedConsumerGroup(1, 1, "account", 60_000, false, Integer.MAX_VALUE)));

    private final JdbcTemplate jdbc = DATABASE.jdbc();
    private final MessageMaintenanceRepository repository = new MessageMaintenanceRepository(JdbcClient.create(jdbc));

    @Test
    void aLockedDeduplicationIdIsSkipped() {
        jdbc.execute("""
                INSERT INTO fifo_deduplication (queue_id, consumer_group_id, scope, deduplication, id, sequence, expires_at)
                VALUES (1, 1, '', 'first', 1, 1, 1), (1, 1, '', 'second', 2, 2, 2)""");

        try (HeldLock other = HeldLock.on(DATABASE, "fifo_deduplication WHERE deduplication = 'first'")) {
            assertThat(repository.deleteDeduplicationIds(QUEUE, 0, 2)).isOne();
        }
    }

    @Test
    void aLockedReceiveAttemptIsSkipped() {
        jdbc.execute("""
                INSERT INTO receive_attempt (queue_id, consumer_group_id, attempt_id, receipts, expires_at)
                VALUES (1, 1, 'first', '', 1), (1, 1, 'second', '', 2)""");

        try (HeldLock other = HeldLock.on(DATABASE, "receive_attempt WHERE attempt_id = 'first'")) {
            assertThat(repository.deleteReceiveAttempts(QUEUE, 0, 2)).isOne();
        }
    }

    @Test
    void aDeadLettersAddressStaysUntilItHasExpiredAndIsNotLocked() {
        jdbc.execute("""
                INSERT INTO dead_letter_address
                SELECT n, n, 1, 2, n, 0, 1, 2, 0, '', '' FROM generate_series(1, 3) AS n""");

        try (HeldLock other = HeldLock.on(DATABASE, "dead_letter_address WHERE id = 1")) {
            assertThat(repository.deleteDeadLetterAddresses(QUEUE, 2)).isOne();
        }
    }

    @Test
    void aReplaysRecordStaysUntilItIsOldAndIsNotLocked() {
        jdbc.execute("INSERT INTO replay_record SELECT 1, n, n, n, n, 1 FROM generate_series(1, 3) AS n");

        try (HeldLock other = HeldLock.on(DATABASE, "replay_record WHERE origin_id = 1")) {
            assertThat(repository.deleteReplayRecords(QUEUE, 2)).isOne();
        }
    }

    @Test
    void anEmptyMessageGroupThatASendHasLockedIsSkipped() {
        jdbc.execute(MessageSql.expand("""
                INSERT INTO fifo_message_group (queue_id, consumer_group_id, message_group, version, first_sequence, ready_at)
                VALUES (1, 1, 'first', 0, 0, ${emptySince(1)}), (1, 1, 'second', 0, 0, ${emptySince(2)})"""));

        try (HeldLock other = HeldLock.on(DATABASE, "fifo_message_group WHERE message_group = 'first'")) {
            assertThat(repository.deleteMessageGroups(QUEUE, 0, 2)).isOne();
        }
    }

    @Test
    void twoServersCleanUpDifferentConsumerGroups() {
        jdbc.execute(
                "INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since) VALUES (11, 1, 1), (12, 1, 2)");

        try (HeldLock other = HeldLock.on(DATABASE, "discarded_consumer_group WHERE consumer_group_id = 11")) {
            assertThat(repository.lockDiscarded(Shard.of(1, List.of()), 2).rows())
                    .containsExactly(new Discarded(12, 1));
        }
    }

    @Test
    void sharedContentStaysUntilTheLastConsumerGroupIsDiscarded() {
        jdbc.execute("""
                INSERT INTO active_consumer_group (queue_id, queue_version, consumer_group_id) VALUES (2, 0, 22);
                INSERT INTO payload (queue_id, id, body) VALUES (2, 1, 'shared')""");

        repository.deleteSomeRows(Shard.of(2, List.of(new Discarded(21, 2))));
        assertThat(jdbc.queryForList("SELECT id FROM payload")).hasSize(1);

        jdbc.execute("DELETE FROM active_consumer_group WHERE queue_id = 2");
        repository.deleteSomeRows(Shard.of(2, List.of(new Discarded(22, 2))));
        assertThat(jdbc.queryForList("SELECT id FROM payload")).isEmpty();
    }
}
