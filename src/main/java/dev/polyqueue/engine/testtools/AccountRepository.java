package dev.polyqueue.engine.testtools;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.message.MessageSql;
import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.FifoTopicRepository;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Deletes, snapshots and restores everything that an account owns. Uses SQL because it copies rows in bulk.
 *
 * <p>A snapshot has two parts. The definitions of queues, topics, functions and mappings are JSON in a row of {@code snapshot}. The messages are
 * copied within the message tables, into consumer groups that no queue uses.
 *
 * <p>After a purge or a restore, the caller must activate the changed queues.
 */
@Repository
class AccountRepository {

    /**
     * Lists the accounts that have any data. Must read every table with an {@code account} column, which
     * {@code KeptServerIT} checks.
     */
    private static final String ALL_ACCOUNTS = """
            SELECT account FROM queue UNION SELECT account FROM topic
            UNION SELECT account FROM move_task UNION SELECT account FROM bulk_task
            UNION SELECT account FROM work_request UNION SELECT account FROM account_attributes
            UNION SELECT account FROM snapshot UNION SELECT account FROM account_clock
            UNION SELECT account FROM test_account
            UNION SELECT account FROM remote_function UNION SELECT account FROM event_source_mapping
            UNION SELECT account FROM created_function
            """;

    private static final String DELETE_MOVE_TASKS = "DELETE FROM move_task WHERE account = :account";

    /** Locks the account's queues in ID order, like all other transactions, to avoid deadlocks. */
    private static final String LOCK_QUEUES = "SELECT id FROM queue WHERE account = :account ORDER BY id FOR UPDATE";

    /**
     * Deletes the account's consumer groups and topics, but not its queues. The messages are not deleted here: their
     * consumer groups are marked as discarded, and maintenance removes them in small steps.
     */
    private static final String DELETE_GROUPS_AND_TOPICS = """
            INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since)
            SELECT consumer_group.consumer_group_id, consumer_group.queue_id, :since
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id WHERE queue.account = :account;
            DELETE FROM consumer_group WHERE queue_id IN (SELECT id FROM queue WHERE account = :account);
            DELETE FROM topic WHERE account = :account
            """;

    /**
     * Purges all of the account's queues. Marks each consumer group's ID as discarded and assigns a new one, which has
     * no messages. Maintenance removes the old messages in small steps.
     */
    private static final String PURGE = """
            INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since)
            SELECT consumer_group.consumer_group_id, consumer_group.queue_id, :since
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id WHERE queue.account = :account;
            UPDATE consumer_group SET consumer_group_id = nextval('consumer_group_number')
            WHERE queue_id IN (SELECT id FROM queue WHERE account = :account)
            """;

    private static final String RAISE_VERSIONS =
            "UPDATE queue SET version = greatest(version + 1, :since) WHERE account = :account RETURNING id";

    private static final String DELETE_BULK_TASKS = "DELETE FROM bulk_task WHERE account = :account";

    static final String TOPICS = "SELECT id FROM topic WHERE account = :account ORDER BY id";

    /**
     * Deletes a topic's pushes, publications and deduplication IDs. It is a single statement so that a concurrently
     * published message is either deleted with all its pushes or kept with all of them.
     */
    private static final String DISCARD_PUSHES = """
            WITH pushes AS (DELETE FROM push WHERE topic_id = :topicId),
                 accepted AS (DELETE FROM topic_deduplication WHERE topic_id = :topicId AND %s)
            DELETE FROM publication WHERE topic_id = :topicId
            """.formatted(FifoTopicRepository.USE_EXPIRY_INDEX);

    private static final String DELETE_QUEUES = "DELETE FROM queue WHERE account = :account RETURNING id";

    private static final String DELETE_REST = """
            DELETE FROM work_request WHERE account = :account;
            DELETE FROM created_function WHERE account = :account;
            DELETE FROM account_attributes WHERE account = :account
            """;

    /** Deletes the mappings and functions that tests have attached, or else all the others. */
    private static final String DELETE_FUNCTIONS = """
            DELETE FROM event_source_mapping WHERE account = :account AND attached = :attached;
            DELETE FROM remote_function WHERE account = :account AND attached = :attached;
            UPDATE remote_function SET handler_id = NULL, handler_endpoint = NULL, handler_concurrency = NULL
            WHERE account = :account AND handler_id IS NOT NULL
            """;

    private static final String FIFO_TOPICS =
            "SELECT id FROM topic WHERE account = :account AND deduplication_scope IS NOT NULL ORDER BY id";

    /**
     * Inserts the snapshot's row. Each queue is stored as JSON with its consumer groups, and each topic with its
     * subscriptions and deduplication IDs. Every consumer group gets a new ID for the copies of its messages, and
     * {@code source} records the original ID. The message count is set after the messages have been copied.
     */
    private static final String INSERT_SNAPSHOT = """
            INSERT INTO snapshot (account, name, taken_at, used_at, queues, topics, functions, mappings,
              created_functions, messages)
            SELECT :account, :name, :now, :usedAt,
              (SELECT coalesce(jsonb_agg(to_jsonb(queue) || jsonb_build_object('consumer_groups', (
                 SELECT jsonb_agg(to_jsonb(consumer_group)
                                  || jsonb_build_object('source', consumer_group_id, 'consumer_group_id', nextval('consumer_group_number')))
                 FROM consumer_group WHERE queue_id = queue.id))), '[]')
               FROM queue WHERE account = :account),
              (SELECT coalesce(jsonb_agg(to_jsonb(topic) || jsonb_build_object('subscriptions', (
                 SELECT coalesce(jsonb_agg(to_jsonb(subscription)), '[]')
                 FROM subscription WHERE topic_id = topic.id),
                 'deduplication_ids', jsonb_object(:fifoTopicId::text[], :deduplicationIds::text[]) -> topic.id::text)), '[]')
               FROM topic WHERE account = :account),
              (SELECT coalesce(jsonb_agg(to_jsonb(remote_function)), '[]')
               FROM remote_function WHERE account = :account AND NOT attached),
              (SELECT coalesce(jsonb_agg(to_jsonb(event_source_mapping)), '[]')
               FROM event_source_mapping WHERE account = :account AND NOT attached),
              (SELECT coalesce(jsonb_agg(to_jsonb(created_function)), '[]') FROM created_function WHERE account = :account),
              0 AS messages
            """;

    /** Pairs each of the account's consumer groups with the snapshot's consumer group that gets its copies. */
    private static final String COPIES = """
            SELECT copy.queue_id AS source_queue_id, copy.source,
                   copy.queue_id AS target_queue_id, copy.consumer_group_id AS target FROM snapshot
            CROSS JOIN LATERAL jsonb_array_elements(snapshot.queues) AS kept(queue)
            CROSS JOIN LATERAL jsonb_to_recordset(kept.queue -> 'consumer_groups')
                       AS copy(queue_id int8, source int4, consumer_group_id int4)
            WHERE snapshot.account = :account AND snapshot.name = :name
            """;

    private static final String SET_MESSAGE_COUNT = """
            UPDATE snapshot SET messages = :messages WHERE account = :account AND name = :name
            RETURNING name, jsonb_array_length(queues) AS queue_count, messages
            """;

    /** Reads a snapshot and locks it against removal. */
    private static final String LOCK = """
            SELECT name, jsonb_array_length(queues) AS queue_count, messages, taken_at FROM snapshot
            WHERE account = :account AND name = :name FOR UPDATE
            """;

    private static final String LIST = """
            SELECT name, jsonb_array_length(queues) AS queue_count, messages FROM snapshot WHERE account = :account ORDER BY name
            """;

    /** Deletes the account's queues that are not in the snapshot. */
    private static final String DELETE_OTHER_QUEUES = """
            DELETE FROM queue WHERE account = :account AND (provider, region, name) NOT IN (
              SELECT kept.provider, kept.region, kept.name FROM snapshot
              CROSS JOIN LATERAL jsonb_populate_recordset(NULL::queue, snapshot.queues) AS kept
              WHERE snapshot.account = :account AND snapshot.name = :name)
            RETURNING id
            """;

    /**
     * Recreates the snapshot's queues, or overwrites their settings if they still exist. An existing queue keeps its
     * ID, so that waiting receivers on other servers still recognize it.
     */
    private static final String RESTORE_QUEUES = """
            INSERT INTO queue (id, provider, account, region, name, kind, delay_ms, visibility_timeout_ms, retention_ms,
              receive_wait_ms, maximum_message_size, dead_letter_queue, max_receive_count, deduplication_scope,
              bucketing, attributes, tags, created_at, modified_at, version)
            SELECT nextval('queue_number'), kept.provider, kept.account, kept.region, kept.name, kept.kind, kept.delay_ms,
              kept.visibility_timeout_ms, kept.retention_ms, kept.receive_wait_ms, kept.maximum_message_size,
              kept.dead_letter_queue, kept.max_receive_count, kept.deduplication_scope, kept.bucketing, kept.attributes,
              kept.tags, kept.created_at, kept.modified_at, 0 AS version
            FROM snapshot CROSS JOIN LATERAL jsonb_populate_recordset(NULL::queue, snapshot.queues) AS kept
            WHERE snapshot.account = :account AND snapshot.name = :name
            ON CONFLICT (provider, account, region, name) DO UPDATE
            SET kind = EXCLUDED.kind, delay_ms = EXCLUDED.delay_ms,
              visibility_timeout_ms = EXCLUDED.visibility_timeout_ms, retention_ms = EXCLUDED.retention_ms,
              receive_wait_ms = EXCLUDED.receive_wait_ms, maximum_message_size = EXCLUDED.maximum_message_size,
              dead_letter_queue = EXCLUDED.dead_letter_queue, max_receive_count = EXCLUDED.max_receive_count,
              deduplication_scope = EXCLUDED.deduplication_scope, bucketing = EXCLUDED.bucketing,
              attributes = EXCLUDED.attributes, tags = EXCLUDED.tags, created_at = EXCLUDED.created_at,
              modified_at = EXCLUDED.modified_at, version = queue.version + 1
            RETURNING id
            """;

    /**
     * Recreates the snapshot's consumer groups under new IDs, and pairs each with the snapshot's consumer group that
     * holds its messages. Queues are matched by name, because a queue that was deleted in the meantime has a new ID.
     */
    private static final String RESTORE_GROUPS = """
            WITH kept AS MATERIALIZED (
              SELECT consumer.*, queue.id AS current_queue_id, nextval('consumer_group_number') AS new_id FROM snapshot
              CROSS JOIN LATERAL jsonb_array_elements(snapshot.queues) AS definition(queue)
              CROSS JOIN LATERAL jsonb_populate_record(NULL::queue, definition.queue) AS kept_queue
              JOIN queue ON queue.provider = kept_queue.provider AND queue.account = kept_queue.account
                AND queue.region = kept_queue.region AND queue.name = kept_queue.name
              CROSS JOIN LATERAL jsonb_populate_recordset(NULL::consumer_group, definition.queue -> 'consumer_groups') AS consumer
              WHERE snapshot.account = :account AND snapshot.name = :name),
            restored AS (
              INSERT INTO consumer_group (queue_id, name, consumer_group_id, dead_letters_of, enabled, filter,
                max_receive_count, attributes, tags, created_at, modified_at)
              SELECT current_queue_id, name, new_id, dead_letters_of, enabled, filter, max_receive_count,
                attributes, tags, created_at, modified_at
              FROM kept)
            SELECT queue_id AS source_queue_id, consumer_group_id AS source,
                   current_queue_id AS target_queue_id, new_id AS target
            FROM kept
            """;

    /** Recreates the snapshot's topics under new IDs. */
    private static final String RESTORE_TOPICS = """
            INSERT INTO topic (id, provider, account, region, name, maximum_message_size, retention_ms, attributes,
              tags, deduplication_scope, created_at, modified_at)
            SELECT nextval('topic_number'), kept.provider, kept.account, kept.region, kept.name, kept.maximum_message_size,
              kept.retention_ms, kept.attributes, coalesce(kept.tags, '{}'), kept.deduplication_scope, kept.created_at, kept.modified_at
            FROM snapshot CROSS JOIN LATERAL jsonb_populate_recordset(NULL::topic, snapshot.topics) AS kept
            WHERE snapshot.account = :account AND snapshot.name = :name
            """;

    /**
     * Recreates the snapshot's subscriptions on the restored topics, which are matched by name. Expiry times move by
     * {@code :shift}, the time since the snapshot was taken.
     */
    private static final String RESTORE_SUBSCRIPTIONS = """
            INSERT INTO subscription (topic_id, id, name, endpoint, queue, format, retry, tag, dead_letter_queue,
              attributes, queue_account, queue_region, dead_letter_account, dead_letter_region, expires_at, created_at, modified_at)
            SELECT topic.id, nextval('subscription_number'), kept.name, kept.endpoint, kept.queue, kept.format, kept.retry,
              kept.tag, kept.dead_letter_queue, coalesce(kept.attributes, '{}'), kept.queue_account, kept.queue_region,
              kept.dead_letter_account, kept.dead_letter_region, kept.expires_at + :shift * interval '1 millisecond',
              kept.created_at, kept.modified_at
            FROM snapshot
            CROSS JOIN LATERAL jsonb_array_elements(snapshot.topics) AS definition(topic)
            CROSS JOIN LATERAL jsonb_populate_record(NULL::topic, definition.topic) AS kept_topic
            JOIN topic ON topic.provider = kept_topic.provider AND topic.account = kept_topic.account
              AND topic.region = kept_topic.region AND topic.name = kept_topic.name
            CROSS JOIN LATERAL jsonb_populate_recordset(NULL::subscription, definition.topic -> 'subscriptions') AS kept
            WHERE snapshot.account = :account AND snapshot.name = :name
            """;

    /** Recreates the snapshot's mappings, under their old IDs, and its functions. */
    private static final String RESTORE_FUNCTIONS = """
            INSERT INTO event_source_mapping SELECT kept.* FROM snapshot
            CROSS JOIN LATERAL jsonb_populate_recordset(NULL::event_source_mapping, snapshot.mappings) AS kept
            WHERE snapshot.account = :account AND snapshot.name = :name;
            INSERT INTO remote_function SELECT kept.* FROM snapshot
            CROSS JOIN LATERAL jsonb_populate_recordset(NULL::remote_function, snapshot.functions) AS kept
            WHERE snapshot.account = :account AND snapshot.name = :name;
            DELETE FROM created_function WHERE account = :account;
            INSERT INTO created_function SELECT kept.* FROM snapshot
            CROSS JOIN LATERAL jsonb_populate_recordset(NULL::created_function, snapshot.created_functions) AS kept
            WHERE snapshot.account = :account AND snapshot.name = :name
            """;

    /** Reads the snapshot's deduplication IDs for each restored FIFO topic. */
    private static final String KEPT_DEDUPLICATION_IDS = """
            SELECT topic.id, kept.deduplication_ids FROM snapshot
            CROSS JOIN LATERAL jsonb_to_recordset(snapshot.topics)
                       AS kept(provider text, region text, name text, deduplication_ids text)
            JOIN topic ON topic.provider = kept.provider AND topic.account = snapshot.account
              AND topic.region = kept.region AND topic.name = kept.name
            WHERE snapshot.account = :account AND snapshot.name = :name AND kept.deduplication_ids IS NOT NULL
            ORDER BY topic.id
            """;

    private static final String MARK_USED =
            "UPDATE snapshot SET used_at = :usedAt WHERE account = ANY (:account::text[])";

    /**
     * Deletes snapshots and counts them; a null account or name matches all. The consumer groups that hold their
     * messages are marked as discarded, and maintenance removes the messages in small steps.
     */
    private static final String REMOVE = """
            WITH removed AS (
              DELETE FROM snapshot
              WHERE account = coalesce(:account, account) AND name = coalesce(:name, name) AND used_at <= :usedUntil
              RETURNING queues),
            discarded AS (
              INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since)
              SELECT copy.consumer_group_id, copy.queue_id, :since FROM removed
              CROSS JOIN LATERAL jsonb_array_elements(removed.queues) AS kept(queue)
              CROSS JOIN LATERAL jsonb_to_recordset(kept.queue -> 'consumer_groups') AS copy(queue_id int8, consumer_group_id int4))
            SELECT count(*) FROM removed
            """;

    /**
     * Added to the expiry times of a snapshot's deduplication IDs, and subtracted on restore. Otherwise maintenance
     * would remove them, because it deletes expired IDs in every consumer group.
     */
    private static final long SNAPSHOT_EXPIRY_OFFSET = 9_000_000_000_000_000_000L;

    /**
     * Copies the messages, non-empty FIFO message groups and deduplication IDs of each source consumer group to its
     * target, and counts the messages. Times move by {@code :shift}, and the expiry of deduplication IDs by
     * {@code :expiryShift}. Each copy gets its own body, even if the original shares one in {@code payload}.
     *
     * <p>All four tables are read in one query so that they are seen at the same moment; Citus would run separate parts
     * of a WITH one by one. The rows therefore share one set of columns: {@code kind} names the table, and
     * {@code time}, {@code id}, {@code name} and {@code number} hold whichever columns that table's INSERT assigns them
     * to. A new column needs its position in each branch of the UNION. {@code OFFSET 0} keeps the planner from merging the subquery into a join.
     */
    private static final String COPY = MessageSql.expand("""
            WITH original AS MATERIALIZED (
              SELECT copy.target_queue_id, copy.target, kept.*
              FROM unnest(:sourceQueueId::int8[], :source::int4[], :targetQueueId::int8[], :target::int4[])
                   AS copy(source_queue_id, source, target_queue_id, target)
              CROSS JOIN LATERAL (
                SELECT 'delivery' AS kind, visible_at + :shift AS time, id, sent_at + :shift AS sent_at,
                       first_received_at + :shift AS first_received_at, bucket, receive_count, previous_receives, source,
                       channel AS name, NULL::text AS deduplication, message_group_hash AS number, NULL::int8 AS last_sequence,
                       coalesce(delivery.attributes, shared.attributes) AS attributes, coalesce(delivery.body, shared.body) AS body
                FROM delivery LEFT JOIN LATERAL (
                  SELECT attributes, body FROM payload
                  WHERE ${inShard(queue_id)}
                    AND delivery.body IS NULL AND queue_id = copy.source_queue_id AND id = delivery.id LIMIT 1) AS shared ON true
                WHERE ${inShard(queue_id)} AND consumer_group_id = copy.source
                UNION ALL
                SELECT 'fifo_delivery', visible_at + :shift, id, sent_at + :shift, first_received_at + :shift, NULL, receive_count,
                       previous_receives, source, message_group, NULL, sequence, NULL, attributes, body
                FROM fifo_delivery WHERE ${inShard(queue_id)} AND consumer_group_id = copy.source
                UNION ALL
                SELECT 'fifo_message_group', ready_at + :shift, version, NULL, NULL, NULL, NULL,
                       NULL, NULL, message_group, NULL, first_sequence, last_sequence, NULL, NULL
                FROM fifo_message_group WHERE ${inShard(queue_id)} AND consumer_group_id = copy.source
                  AND ${hasMessages(ready_at)}
                UNION ALL
                SELECT 'fifo_deduplication', expires_at + :expiryShift, id, NULL, NULL, NULL, NULL,
                       NULL, NULL, scope, deduplication, sequence, NULL, NULL, NULL
                FROM fifo_deduplication WHERE ${inShard(queue_id)} AND consumer_group_id = copy.source
                OFFSET 0) AS kept),
            standard AS (
              INSERT INTO delivery (queue_id, consumer_group_id, visible_at, id, sent_at, first_received_at, bucket, receive_count,
                                    previous_receives, source, channel, message_group_hash, attributes, body)
              SELECT target_queue_id, target, time, id, sent_at, first_received_at, bucket, receive_count,
                     previous_receives, source, name, number, attributes, body
              FROM original WHERE kind = 'delivery'),
            fifo AS (
              INSERT INTO fifo_delivery (queue_id, consumer_group_id, visible_at, id, sent_at, first_received_at, receive_count,
                                         previous_receives, source, message_group, sequence, attributes, body)
              SELECT target_queue_id, target, time, id, sent_at, first_received_at, receive_count,
                     previous_receives, source, name, number, attributes, body
              FROM original WHERE kind = 'fifo_delivery'),
            message_groups AS (
              INSERT INTO fifo_message_group (queue_id, consumer_group_id, ready_at, version, message_group, first_sequence, last_sequence)
              SELECT target_queue_id, target, time, id, name, number, last_sequence FROM original WHERE kind = 'fifo_message_group'),
            deduplication AS (
              INSERT INTO fifo_deduplication (queue_id, consumer_group_id, expires_at, id, scope, deduplication, sequence)
              SELECT target_queue_id, target, time, id, name, deduplication, number FROM original WHERE kind = 'fifo_deduplication')
            SELECT count(*) FROM original WHERE kind IN ('delivery', 'fifo_delivery')
            """);

    /**
     * Locks the queues' consumer groups. This holds up redrives and dead-lettering, which lock the consumer group that
     * they move messages to.
     */
    private static final String LOCK_CONSUMER_GROUPS = CitusSql.expand("""
            ${holdShard}
            SELECT 1 FROM unnest(:queueIds::int8[]) AS kept(id)
            CROSS JOIN LATERAL (
              SELECT 1 FROM active_consumer_group
              WHERE ${inShard(queue_id)} AND queue_id = kept.id
              ORDER BY consumer_group_id FOR UPDATE) AS active
            """);

    /**
     * Marks the transaction as a writer on a shard. If it has only read there, Citus does not count rows copied into
     * the shard as a write, and ignores a failed commit.
     */
    private static final String BEGIN_WRITING = CitusSql.expand("${holdShard} SELECT 1");

    /** Identifies a snapshot. */
    private record Key(String account, String name) {

        private StatementSpec on(JdbcClient jdbc, String statement) {
            return jdbc.sql(statement).param("account", account).param("name", name);
        }
    }

    /** A restored snapshot and the current IDs of its queues. */
    record Restored(Snapshot snapshot, Set<Long> queueIds) {}

    /** A snapshot and the time when it was taken, by the account's clock. */
    private record Taken(Snapshot snapshot, long at) {}

    /** Returns the size of both message tables: an upper bound for the size of a copy that needs no scan. */
    private static final String SIZE_OF_ALL_MESSAGES = """
            SELECT pg_total_relation_size('delivery') + pg_total_relation_size('fifo_delivery')
            """;

    /**
     * The source and target consumer group of a copy. A snapshot's consumer groups are stored under the ID of the queue
     * that they were copied from.
     */
    private record Copy(long sourceQueueId, int source, long targetQueueId, int target) {

        private static Copy of(ResultSet row) throws SQLException {
            return new Copy(
                    row.getLong("source_queue_id"),
                    row.getInt("source"),
                    row.getLong("target_queue_id"),
                    row.getInt("target"));
        }
    }

    private final JdbcClient jdbc;
    private final ShardRunner shardRunner;
    private final ActiveConsumerGroupRepository active;
    private final FifoTopicRepository fifoTopics;
    private final DiskSpace disk;
    private final ClockRegistry clocks;

    AccountRepository(
            JdbcClient jdbc,
            ShardRunner shardRunner,
            ActiveConsumerGroupRepository active,
            FifoTopicRepository fifoTopics,
            DiskSpace disk,
            ClockRegistry clocks) {
        this.disk = disk;
        this.jdbc = jdbc;
        this.shardRunner = shardRunner;
        this.active = active;
        this.fifoTopics = fifoTopics;
        this.clocks = clocks;
    }

    /** Deletes an account's queues, topics, functions, mappings, tasks, snapshots, work requests and attributes. */
    void delete(String account) {
        long since = clocks.service().now();
        discardPushes(account);
        deleteAllButQueues(account, since);
        ids(jdbc.sql(DELETE_QUEUES).param("account", account)).forEach(active::deactivate);
        deleteFunctions(account, true);
        deleteFunctions(account, false);
        jdbc.sql(DELETE_REST).param("account", account).update();
        remove(account, null, Long.MAX_VALUE, since);
    }

    /**
     * Deletes all messages, deduplication IDs, pushes, tasks and snapshots of an account, and the functions that tests have attached. Returns the IDs of its
     * queues.
     */
    Set<Long> purge(String account) {
        long since = clocks.service().now();
        jdbc.sql(DELETE_MOVE_TASKS).param("account", account).update(); // locked first, as in each step of a task
        jdbc.sql(DELETE_BULK_TASKS).param("account", account).update();
        jdbc.sql(LOCK_QUEUES).param("account", account).query((row, n) -> true).list();
        jdbc.sql(PURGE).param("account", account).param("since", since).update();
        Set<Long> queueIds =
                ids(jdbc.sql(RAISE_VERSIONS).param("account", account).param("since", since));
        discardPushes(account);
        deleteFunctions(account, true);
        remove(account, null, Long.MAX_VALUE, since);
        return queueIds;
    }

    private void deleteFunctions(String account, boolean attached) {
        jdbc.sql(DELETE_FUNCTIONS)
                .param("account", account)
                .param("attached", attached)
                .update();
    }

    /** Deletes the pending pushes and the deduplication IDs of an account's topics. */
    void discardPushes(String account) {
        jdbc.sql(TOPICS)
                .param("account", account)
                .query((row, n) -> row.getLong("id"))
                .list()
                .forEach(id -> jdbc.sql(DISCARD_PUSHES).param("topicId", id).update());
    }

    /**
     * Deletes all messages, consumer groups, topics and move tasks. The queues remain, and are locked until the
     * transaction ends.
     */
    private void deleteAllButQueues(String account, long since) {
        jdbc.sql(DELETE_MOVE_TASKS).param("account", account).update(); // locked first, as in each step of a task
        jdbc.sql(LOCK_QUEUES).param("account", account).query((row, n) -> true).list();
        jdbc.sql(DELETE_GROUPS_AND_TOPICS)
                .param("account", account)
                .param("since", since)
                .update();
    }

    /**
     * Takes a snapshot of the queues with their messages and the topics with their subscriptions. Replaces a snapshot
     * with the same name.
     *
     * @param now the account's time, in epoch milliseconds
     */
    Snapshot takeSnapshot(String account, String name, long now) {

        Key key = new Key(account, name);
        long realNow = clocks.service().now();
        remove(account, name, Long.MAX_VALUE, realNow);
        List<Long> topicIds = List.copyOf(ids(jdbc.sql(FIFO_TOPICS).param("account", account)));
        key.on(jdbc, INSERT_SNAPSHOT)
                .param("now", now)
                .param("usedAt", realNow)
                .param("fifoTopicId", texts(topicIds, String::valueOf))
                .param("deduplicationIds", texts(topicIds, id -> fifoTopics.export(id, now)))
                .update();
        List<Shard<Copy>> copies = copies(key.on(jdbc, COPIES));
        if (copies.size() > 1) { // shards are read in turn, so no message may move between them meanwhile
            copies.forEach(shard -> shard.sql(jdbc, LOCK_CONSUMER_GROUPS).query(row -> {}));
        }
        return key.on(jdbc, SET_MESSAGE_COUNT)
                .param("messages", copy(copies, 0, SNAPSHOT_EXPIRY_OFFSET))
                .query((row, n) -> AccountRepository.snapshot(row))
                .list()
                .get(0);
    }

    /**
     * Replaces an account's queues, topics, functions and mappings with those of a snapshot. Those that a test has attached stay as they are. Delays, timeouts and retention periods resume
     * with the time that they had left when the snapshot was taken.
     *
     * @param now the account's time, in epoch milliseconds
     * @return empty if there is no such snapshot; nothing is changed then
     */
    Optional<Restored> restore(String account, String name, long now) {
        Key key = new Key(account, name);
        return key.on(jdbc, LOCK)
                .query((row, n) -> new Taken(snapshot(row), row.getLong("taken_at")))
                .optional()
                .map(taken -> new Restored(taken.snapshot(), restore(key, now - taken.at())));
    }

    private Set<Long> restore(Key key, long shift) {
        deleteAllButQueues(key.account(), clocks.service().now());
        ids(key.on(jdbc, DELETE_OTHER_QUEUES)).forEach(active::deactivate);
        Set<Long> queueIds = ids(key.on(jdbc, RESTORE_QUEUES));
        key.on(jdbc, RESTORE_TOPICS).update();
        key.on(jdbc, RESTORE_SUBSCRIPTIONS).param("shift", shift).update();
        deleteFunctions(key.account(), false);
        key.on(jdbc, RESTORE_FUNCTIONS).update();
        copy(copies(key.on(jdbc, RESTORE_GROUPS)), shift, shift - SNAPSHOT_EXPIRY_OFFSET);
        key.on(jdbc, KEPT_DEDUPLICATION_IDS)
                .query((row, n) -> Map.entry(row.getLong("id"), row.getString("deduplication_ids")))
                .list()
                .forEach(kept -> fifoTopics.restore(kept.getKey(), kept.getValue(), shift));
        return queueIds;
    }

    /** Runs a statement that returns IDs, and sorts them, because rows are locked in ID order. */
    private static Set<Long> ids(StatementSpec queues) {
        return new TreeSet<>(queues.query((row, n) -> row.getLong("id")).list());
    }

    private List<Shard<Copy>> copies(StatementSpec select) {
        return shardRunner.split(select.query((row, n) -> Copy.of(row)).list(), Copy::sourceQueueId);
    }

    /** Copies messages into empty consumer groups, and returns how many it copied. */
    private long copy(List<Shard<Copy>> copies, long shift, long expiryShift) {
        disk.require(jdbc.sql(SIZE_OF_ALL_MESSAGES).query(Long.class).single());
        List<Copy> all = copies.stream().flatMap(shard -> shard.rows().stream()).toList();
        shardRunner
                .split(all, Copy::targetQueueId)
                .forEach(target -> target.sql(jdbc, BEGIN_WRITING).query(row -> {}));
        return copies.stream()
                .mapToLong(shard -> shard.sql(jdbc, COPY)
                        .param("sourceQueueId", longs(shard.rows(), Copy::sourceQueueId))
                        .param("source", ints(shard.rows(), Copy::source))
                        .param("targetQueueId", longs(shard.rows(), Copy::targetQueueId))
                        .param("target", ints(shard.rows(), Copy::target))
                        .param("shift", shift)
                        .param("expiryShift", expiryShift)
                        .query(Long.class)
                        .single())
                .sum();
    }

    Set<String> allAccounts() {
        return Set.copyOf(jdbc.sql(ALL_ACCOUNTS)
                .query((row, n) -> row.getString("account"))
                .list());
    }

    /** Lists an account's snapshots, sorted by name. */
    List<Snapshot> snapshots(String account) {
        return jdbc.sql(LIST)
                .param("account", account)
                .query((row, n) -> AccountRepository.snapshot(row))
                .list();
    }

    /** Records that the accounts were just used, which keeps their snapshots from expiring. */
    void markUsed(Collection<String> accounts) {
        jdbc.sql(MARK_USED)
                .param("account", texts(List.copyOf(accounts), account -> account))
                .param("usedAt", clocks.service().now())
                .update();
    }

    /** Removes a snapshot; false if it did not exist. */
    boolean remove(String account, String name) {
        long since = clocks.service().now();
        return remove(account, name, Long.MAX_VALUE, since) > 0;
    }

    /** Removes the snapshots of accounts that have been unused for {@link Snapshot#RETENTION}, and returns how many. */
    int removeUnused() {
        long now = clocks.service().now();
        return remove(null, null, now - Snapshot.RETENTION.toMillis(), now);
    }

    /**
     * Removes snapshots and returns how many.
     *
     * @param account null for all accounts
     * @param name null for all names
     * @param usedUntil only snapshots whose account was last used at or before this time
     * @param since the current real time, in epoch milliseconds
     */
    private int remove(@Nullable String account, @Nullable String name, long usedUntil, long since) {
        return jdbc.sql(REMOVE)
                .param("account", account)
                .param("name", name)
                .param("usedUntil", usedUntil)
                .param("since", since)
                .query(Integer.class)
                .single();
    }

    private static Snapshot snapshot(ResultSet row) throws SQLException {
        return new Snapshot(row.getString("name"), row.getInt("queue_count"), row.getLong("messages"));
    }
}
