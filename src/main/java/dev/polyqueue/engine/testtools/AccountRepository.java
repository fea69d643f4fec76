package dev.polyqueue.engine.testtools;

import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static java.util.Objects.requireNonNull;

import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.queue.PurgedQueue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.FifoTopicRepository;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Deletes what an account owns. Uses SQL because it changes rows in bulk. */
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
            UNION SELECT account FROM account_clock UNION SELECT account FROM test_account
            UNION SELECT account FROM remote_function UNION SELECT account FROM event_source_mapping
            UNION SELECT account FROM created_function UNION SELECT account FROM deleted_resource
            UNION SELECT account FROM idempotency_key WHERE account IS NOT NULL AND status IS NOT NULL
            """;

    private static final String DELETE_MOVE_TASKS = "DELETE FROM move_task WHERE account = :account";

    /** Locks the account's queues in ID order, like all other transactions, to avoid deadlocks. */
    private static final String LOCK_QUEUES =
            "SELECT id, version FROM queue WHERE account = :account ORDER BY id FOR UPDATE";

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
     * no messages and an empty archive. Maintenance removes the old messages in small steps.
     */
    private static final String PURGE = """
            INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since)
            SELECT consumer_group.consumer_group_id, consumer_group.queue_id, :since
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id WHERE queue.account = :account;
            UPDATE consumer_group SET consumer_group_id = nextval('consumer_group_number'), paused_until = 0, archive_id = NULL
            WHERE queue_id IN (SELECT id FROM queue WHERE account = :account)
            """;

    private static final String RAISE_VERSIONS = """
            UPDATE queue SET version = greatest(version + 1, :since), paused_until = 0
            WHERE account = :account RETURNING id, version
            """;

    private static final String GROUP_IDS = """
            SELECT consumer_group.queue_id, consumer_group.name, consumer_group.consumer_group_id
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id WHERE queue.account = :account
            """;

    private static final String DELETE_BULK_TASKS = "DELETE FROM bulk_task WHERE account = :account";

    /** Keeps the keys without an answer, such as that of the request that resets or deletes the account. */
    private static final String DELETE_IDEMPOTENCY_KEYS =
            "DELETE FROM idempotency_key WHERE account = :account AND status IS NOT NULL";

    static final String TOPICS = "SELECT id FROM topic WHERE account = :account ORDER BY id";

    /** Finds the topics that have anything to discard. With {@code EXISTS}, PostgreSQL might hash a whole table. */
    private static final String TOPICS_IN_USE = CitusSql.expand("""
            SELECT wanted.id FROM unnest(:topicIds::int8[]) AS wanted(id)
            CROSS JOIN LATERAL (
              (SELECT 1 FROM publication WHERE ${inShard(topic_id)} AND topic_id = wanted.id ORDER BY id LIMIT 1)
              UNION ALL
              (SELECT 1 FROM push
               WHERE ${inShard(topic_id)} AND topic_id = wanted.id ORDER BY subscription_id LIMIT 1)
              UNION ALL
              (SELECT 1 FROM topic_deduplication WHERE ${inShard(topic_id)} AND topic_id = wanted.id AND %s
               ORDER BY expires_at LIMIT 1)) AS first
            """.formatted(FifoTopicRepository.USE_EXPIRY_INDEX));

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
            DELETE FROM test_account WHERE account = :account;
            DELETE FROM account_attributes WHERE account = :account
            """;

    /** Deletes the mappings and functions that tests have attached, or else all the others. */
    private static final String DELETE_FUNCTIONS = """
            DELETE FROM event_source_mapping WHERE account = :account AND attached = :attached;
            DELETE FROM remote_function WHERE account = :account AND attached = :attached;
            UPDATE remote_function SET handler_id = NULL, handler_endpoint = NULL, handler_concurrency = NULL
            WHERE account = :account AND handler_id IS NOT NULL
            """;

    private final JdbcClient jdbc;
    private final ActiveConsumerGroupRepository active;
    private final ShardRunner shards;
    private final ClockRegistry clocks;

    AccountRepository(JdbcClient jdbc, ActiveConsumerGroupRepository active, ShardRunner shards, ClockRegistry clocks) {
        this.jdbc = jdbc;
        this.active = active;
        this.shards = shards;
        this.clocks = clocks;
    }

    /** Deletes an account's queues, topics, functions, mappings, tasks, work requests, attributes and queue file. */
    void delete(String account) {
        long since = clocks.service().now();
        discardPushes(account);
        deleteAllButQueues(account, since);
        active.deactivateAll(ids(jdbc.sql(DELETE_QUEUES).param("account", account)));
        deleteFunctions(account, true);
        deleteFunctions(account, false);
        jdbc.sql(DELETE_REST).param("account", account).update();
        deleteIdempotencyKeys(account);
    }

    /**
     * Deletes all messages, deduplication IDs, pushes, tasks and pauses of an account, and the functions that tests
     * have attached. Returns what has changed in its queues, by ID.
     */
    Map<Long, PurgedQueue> purge(String account) {
        long since = clocks.service().now();
        jdbc.sql(DELETE_MOVE_TASKS).param("account", account).update(); // locked first, as in each step of a task
        jdbc.sql(DELETE_BULK_TASKS).param("account", account).update();
        Map<Long, Long> locked = versions(jdbc.sql(LOCK_QUEUES).param("account", account));
        jdbc.sql(PURGE).param("account", account).param("since", since).update();
        Map<Long, Long> raised =
                versions(jdbc.sql(RAISE_VERSIONS).param("account", account).param("since", since));
        discardPushes(account);
        deleteFunctions(account, true);
        deleteIdempotencyKeys(account);
        active.activateAll(raised.keySet());
        Map<Long, Map<String, Integer>> groupIds = new HashMap<>();
        jdbc.sql(GROUP_IDS).param("account", account).query((RowCallbackHandler)
                row -> groupIds.computeIfAbsent(row.getLong("queue_id"), _ -> new HashMap<>())
                        .put(row.getString("name"), row.getInt("consumer_group_id")));
        Map<Long, PurgedQueue> purged = new HashMap<>();
        locked.forEach((id, previous) -> purged.put(
                id, new PurgedQueue(previous, requireNonNull(raised.get(id)), requireNonNull(groupIds.get(id)))));
        return purged;
    }

    void deleteIdempotencyKeys(String account) {
        jdbc.sql(DELETE_IDEMPOTENCY_KEYS).param("account", account).update();
    }

    /** Runs a statement that returns queues' IDs and versions, and sorts them like {@link #ids}. */
    private static Map<Long, Long> versions(StatementSpec queues) {
        Map<Long, Long> versions = new TreeMap<>();
        queues.query((RowCallbackHandler) row -> versions.put(row.getLong("id"), row.getLong("version")));
        return versions;
    }

    private void deleteFunctions(String account, boolean attached) {
        jdbc.sql(DELETE_FUNCTIONS)
                .param("account", account)
                .param("attached", attached)
                .update();
    }

    /** Deletes the pending pushes and the deduplication IDs of an account's topics. */
    void discardPushes(String account) {
        shards.split(ids(jdbc.sql(TOPICS).param("account", account)), Long::longValue).stream()
                .map(shard -> shard.sql(jdbc, TOPICS_IN_USE).param("topicIds", longs(shard.rows(), Long::longValue)))
                .flatMap(inUse -> ids(inUse).stream())
                .sorted()
                .forEach(id -> jdbc.sql(DISCARD_PUSHES).param("topicId", id).update());
    }

    /**
     * Deletes all messages, consumer groups, topics and move tasks. The queues remain, and are locked until the
     * transaction ends.
     */
    private void deleteAllButQueues(String account, long since) {
        jdbc.sql(DELETE_MOVE_TASKS).param("account", account).update(); // locked first, as in each step of a task
        jdbc.sql(LOCK_QUEUES).param("account", account).query((_, _) -> true).list();
        jdbc.sql(DELETE_GROUPS_AND_TOPICS)
                .param("account", account)
                .param("since", since)
                .update();
    }

    /** Runs a statement that returns IDs, and sorts them, because rows are locked in ID order. */
    private static Set<Long> ids(StatementSpec queues) {
        return new TreeSet<>(queues.query((row, _) -> row.getLong("id")).list());
    }

    Set<String> allAccounts() {
        return Set.copyOf(jdbc.sql(ALL_ACCOUNTS)
                .query((row, _) -> row.getString("account"))
                .list());
    }
}
