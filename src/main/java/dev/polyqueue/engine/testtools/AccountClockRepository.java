package dev.polyqueue.engine.testtools;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.archive.ArchiveRepository;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.topic.FifoTopicRepository;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Saves account clocks, and adjusts stored times when a clock is set back. Uses SQL because messages are not entities.
 */
@Repository
class AccountClockRepository {

    private static final String SAVE = """
            INSERT INTO account_clock (account, lead_ms, frozen_at) VALUES (:account, :lead, :frozenAt)
            ON CONFLICT (account) DO UPDATE SET lead_ms = EXCLUDED.lead_ms, frozen_at = EXCLUDED.frozen_at
            """;

    private static final String ALL = "SELECT account, lead_ms, frozen_at FROM account_clock";

    /** Only a deletion conflicts with this lock, so a skipped row is as good as gone. */
    private static final String HOLD = ALL + " WHERE account = ANY (:accounts::text[]) FOR KEY SHARE SKIP LOCKED";

    private static final String REMOVE =
            "DELETE FROM account_clock WHERE account = :account RETURNING account, lead_ms, frozen_at";

    /**
     * Adjusts the messages of some consumer groups to a clock that was set back by {@code :lead}. A deadline keeps its
     * remaining time, one that had passed stays passed, and send and receive times are capped at {@code :now}. The five
     * statements update:
     *
     * <ol>
     *   <li>standard messages. {@code visible_at} is part of the key that a receipt holds, so the new position of each
     *       received message is recorded in {@code moved_delivery};
     *   <li>non-empty FIFO message groups, locked in the usual order to avoid deadlocks;
     *   <li>FIFO messages;
     *   <li>deduplication IDs;
     *   <li>the records of receive attempts, which are deleted, so earlier receives can no longer be repeated.
     * </ol>
     */
    private static final String MOVE_BACK = MessageSql.expand("""
            WITH moved AS (
              UPDATE delivery
              SET visible_at = greatest(visible_at - :lead, least(visible_at, :now)), sent_at = least(sent_at, :now),
                  first_received_at = CASE WHEN first_received_at > :now THEN :now ELSE first_received_at END
              WHERE ${inShard(queue_id)}
                AND consumer_group_id = ANY (:consumerGroups::int4[]) AND (visible_at > :now OR sent_at > :now)
              RETURNING queue_id, consumer_group_id, id, bucket, visible_at, receive_count)
            INSERT INTO moved_delivery (queue_id, consumer_group_id, id, bucket, visible_at)
            SELECT queue_id, consumer_group_id, id, bucket, visible_at FROM moved WHERE receive_count > 0
            ON CONFLICT (consumer_group_id, id, queue_id) DO UPDATE SET bucket = EXCLUDED.bucket, visible_at = EXCLUDED.visible_at;

            WITH locked AS MATERIALIZED (
              SELECT consumer_group_id, message_group FROM fifo_message_group
              WHERE ${inShard(queue_id)}
                AND consumer_group_id = ANY (:consumerGroups::int4[]) AND ${hasMessages(ready_at)}
              ORDER BY consumer_group_id, message_group FOR UPDATE)
            UPDATE fifo_message_group
            SET version = version + 1, ready_at = greatest(ready_at - :lead, least(ready_at, :now)),
                first_timeout_at = CASE WHEN first_timeout_at > :now THEN greatest(first_timeout_at - :lead, :now)
                                        ELSE first_timeout_at END
            WHERE ${inShard(queue_id)}
              AND (consumer_group_id, message_group) IN (TABLE locked) AND ${hasMessages(ready_at)};

            UPDATE fifo_delivery
            SET visible_at = greatest(visible_at - :lead, least(visible_at, :now)), sent_at = least(sent_at, :now),
                first_received_at = CASE WHEN first_received_at > :now THEN :now ELSE first_received_at END
            WHERE ${inShard(queue_id)}
              AND consumer_group_id = ANY (:consumerGroups::int4[]) AND (visible_at > :now OR sent_at > :now);

            UPDATE fifo_deduplication SET expires_at = greatest(expires_at - :lead, :now)
            WHERE ${inShard(queue_id)}
              AND consumer_group_id = ANY (:consumerGroups::int4[]) AND expires_at > :now;

            DELETE FROM receive_attempt WHERE ${inShard(queue_id)}
              AND consumer_group_id = ANY (:consumerGroups::int4[])
            """);

    /** Like {@link #MOVE_BACK}, for a topic's pushes, publications and deduplication IDs. */
    private static final String MOVE_PUSHES_BACK = """
            UPDATE push SET due_at = greatest(due_at - :lead, :now)
            WHERE topic_id = :topicId AND due_at > :now;

            UPDATE publication SET published_at = least(published_at, :now), expires_at = greatest(expires_at - :lead, :now)
            WHERE topic_id = :topicId AND expires_at > :now;
            UPDATE topic_deduplication SET expires_at = greatest(expires_at - :lead, :now)
            WHERE topic_id = :topicId AND %s AND expires_at > :now
            """.formatted(FifoTopicRepository.USE_EXPIRY_INDEX);

    /**
     * Like {@link #MOVE_BACK}, for an account's tasks. It comes first, to wait for their running steps. Move tasks keep
     * their order, and scan again from the start because the order of the messages may change.
     */
    private static final String MOVE_TASKS_BACK = """
            UPDATE move_task
            SET passed_visible_at = 0,
                started_at = started_at - (SELECT greatest(max(started_at), :time) - :time FROM move_task
                                           WHERE account = :account)
            WHERE account = :account;

            WITH locked AS MATERIALIZED (
              SELECT id FROM bulk_task WHERE account = :account AND status IN ('SELECTING', 'SELECTED', 'RUNNING')
              FOR UPDATE)
            UPDATE bulk_message
            SET visible_at = ARRAY(SELECT greatest(seen.time - :lead, least(seen.time, :now))
                                   FROM unnest(visible_at) WITH ORDINALITY AS seen(time, number) ORDER BY number)
            WHERE task_id IN (TABLE locked)
            """;

    /** Finishes the work requests whose finish time would now be in the future. */
    private static final String MOVE_WORK_REQUESTS_BACK = """
            UPDATE work_request
            SET accepted_at = least(accepted_at, :now), finished_at = :now
            WHERE account = :account AND finished_at > :now
            """;

    private final JdbcClient jdbc;
    private final ShardRunner shardRunner;
    private final ArchiveRepository archives;
    private final AccountConsumerGroupRepository consumerGroups;

    AccountClockRepository(
            JdbcClient jdbc,
            ShardRunner shardRunner,
            AccountConsumerGroupRepository consumerGroups,
            ArchiveRepository archives) {
        this.jdbc = jdbc;
        this.shardRunner = shardRunner;
        this.archives = archives;
        this.consumerGroups = consumerGroups;
    }

    void save(SavedClock clock) {
        jdbc.sql(SAVE)
                .param("account", clock.account())
                .param("lead", clock.leadMillis())
                .param("frozenAt", clock.frozenAt(), Types.BIGINT)
                .update();
    }

    List<SavedClock> all() {
        return jdbc.sql(ALL).query((row, _) -> clock(row)).list();
    }

    /** Returns the accounts' saved clocks, and keeps them from being removed until the transaction ends. */
    List<SavedClock> hold(List<String> accounts) {
        return jdbc.sql(HOLD)
                .param("accounts", texts(accounts, account -> account))
                .query((row, _) -> clock(row))
                .list();
    }

    Optional<SavedClock> remove(String account) {
        return jdbc.sql(REMOVE)
                .param("account", account)
                .query((row, _) -> clock(row))
                .optional();
    }

    /**
     * Adjusts an account's stored times after its clock was set back.
     *
     * @param now the clock's new time, in epoch milliseconds
     * @param leadMillis how far the clock was set back
     */
    void moveBack(String account, long now, long leadMillis) {
        OffsetDateTime time = Instant.ofEpochMilli(now).atOffset(ZoneOffset.UTC);
        jdbc.sql(MOVE_TASKS_BACK)
                .param("account", account)
                .param("time", time)
                .param("now", now)
                .param("lead", leadMillis)
                .update();
        for (Shard<AccountConsumerGroup> shard :
                shardRunner.split(consumerGroups.findByAccount(account), AccountConsumerGroup::queueId)) {
            shard.sql(jdbc, MOVE_BACK)
                    .param("consumerGroups", ints(shard.rows(), AccountConsumerGroup::id))
                    .param("now", now)
                    .param("lead", leadMillis)
                    .update();
        }
        archives.moveBack(account, now);
        for (long topicId : jdbc.sql(AccountRepository.TOPICS)
                .param("account", account)
                .query((row, _) -> row.getLong("id"))
                .list()) {
            jdbc.sql(MOVE_PUSHES_BACK)
                    .param("topicId", topicId)
                    .param("now", now)
                    .param("lead", leadMillis)
                    .update();
        }
        jdbc.sql(MOVE_WORK_REQUESTS_BACK)
                .param("account", account)
                .param("now", time)
                .update();
    }

    private static SavedClock clock(ResultSet row) throws SQLException {
        return new SavedClock(row.getString("account"), row.getLong("lead_ms"), row.getObject("frozen_at", Long.class));
    }
}
