package dev.polyqueue.store.queue;

import dev.polyqueue.engine.database.DatabaseTimeouts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.GroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.GroupDraft;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.store.cluster.ChangeCounter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Transactional;

/**
 * The store of queues. Every change locks the queue's row first, so that changes of the same queue run one after
 * another.
 */
class QueueTable extends QueueRows {

    private static final String LOCK = """
            SELECT id FROM queue
            WHERE dialect = :dialect AND account = :account AND region = :region AND name = :name
            FOR UPDATE
            """;

    private static final String INSERT = """
            INSERT INTO queue (id, dialect, account, region, name, kind, delay_ms, visibility_timeout_ms, retention_ms,
              receive_wait_ms, maximum_message_size, dead_letter_queue, max_receive_count, deduplication_scope,
              bucketing, attributes, tags, created_at, modified_at, version)
            VALUES (nextval('queue_number'), :dialect, :account, :region, :name, :kind, :delay, :visibilityTimeout,
              :retention, :receiveWait, :maximumMessageSize, :deadLetterQueue, :maxReceiveCount, :deduplicationScope,
              :bucketing, :attributes, :tags, :now, :now, 0)
            ON CONFLICT (dialect, account, region, name) DO NOTHING
            RETURNING id
            """;

    private static final String UPDATE = """
            UPDATE queue
            SET delay_ms = :delay, visibility_timeout_ms = :visibilityTimeout, retention_ms = :retention,
              receive_wait_ms = :receiveWait, maximum_message_size = :maximumMessageSize,
              dead_letter_queue = :deadLetterQueue, max_receive_count = :maxReceiveCount,
              deduplication_scope = :deduplicationScope, bucketing = :bucketing, attributes = :attributes,
              tags = :tags, modified_at = :now, version = version + 1
            WHERE id = :id
            """;

    /** Makes cached copies of the queue outdated on all nodes, because its groups have changed. */
    private static final String RAISE_VERSION = "UPDATE queue SET version = version + 1 WHERE id = :id";

    private static final String DELETE = "DELETE FROM queue WHERE id = :id";

    private static final String INSERT_GROUP = """
            INSERT INTO consumer_group (queue_id, group_id, name, is_primary, dead_letters_of, enabled, filter,
              max_receive_count, attributes, tags, created_at, modified_at)
            VALUES (:queueId, nextval('group_number'), :name, :primary, :deadLettersOf, :enabled, :filter,
              :maxReceiveCount, :attributes, :tags, :now, :now)
            """;

    private static final String UPDATE_GROUP = """
            UPDATE consumer_group
            SET enabled = :enabled, filter = :filter, max_receive_count = :maxReceiveCount, attributes = :attributes,
              tags = :tags, modified_at = :now
            WHERE group_id = :groupId
            """;

    private static final String NEW_GROUP_IDS =
            "UPDATE consumer_group SET group_id = nextval('group_number') WHERE group_id IN (:groupIds)";

    private static final String DELETE_GROUPS = "DELETE FROM consumer_group WHERE group_id IN (:groupIds)";

    private static final String DISCARD = """
            INSERT INTO discarded_group (group_id, queue_id, since)
            SELECT group_id, queue_id, :since FROM consumer_group WHERE group_id IN (:groupIds)
            """;

    /** Locks in the same order as everywhere else to avoid deadlocks. */
    private static final String LOCK_MESSAGE_GROUPS = """
            SELECT message_group FROM fifo_group
            WHERE group_id = :groupId
            ORDER BY group_id, message_group
            FOR UPDATE
            """;

    private static final String DELAY_WAITING = """
            UPDATE fifo_delivery SET visible_at = sent_at + :delay
            WHERE group_id = :groupId AND receive_count = 0
            """;

    private static final String READY_WAITING = """
            UPDATE fifo_group
            SET version = version + 1, ready_at = coalesce((
              SELECT fifo_delivery.visible_at FROM fifo_delivery
              WHERE fifo_delivery.group_id = fifo_group.group_id
                AND fifo_delivery.message_group = fifo_group.message_group
              ORDER BY fifo_delivery.sequence
              LIMIT 1), fifo_group.ready_at)
            WHERE fifo_group.group_id = :groupId
            """;

    private final Clocks clocks;

    QueueTable(DataSource dataSource, ChangeCounter changes, Clocks clocks) {
        super(dataSource, changes);
        this.clocks = clocks;
    }

    @Override
    public Optional<Queue> create(QueueDraft draft) {
        long now = clocks.now(draft.key().account());
        return jdbc.sql(INSERT)
                .params(params(draft.key()))
                .param("kind", draft.kind().name())
                .params(params(draft.definition()))
                .param("now", now)
                .query(Long.class)
                .optional()
                .flatMap(id -> {
                    addGroup(id, draft.primary(), now);
                    return changed(draft.key());
                });
    }

    @Override
    @Transactional(
            timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS) // a new delay applies to all messages of a FIFO queue
    public Optional<Queue> revise(QueueKey key, Function<Queue, Optional<Revision>> revision) {
        long now = clocks.now(key.account());
        return lock(key)
                .flatMap(queue -> revision.apply(queue).flatMap(change -> {
                    apply(queue, change, now);
                    return changed(key);
                }));
    }

    private void apply(Queue queue, Revision change, long now) {
        update(queue.id(), change.definition(), now);
        Duration delay = change.definition().settings().delay();
        if (queue.isFifo() && !delay.equals(queue.settings().delay())) {
            queue.groups().forEach(group -> delayWaiting(group.id(), delay)); // SQS contract 5.4
        }
        change.changed().forEach((name, definition) -> {
            ConsumerGroup group =
                    queue.group(name).orElseThrow(() -> new IllegalArgumentException("no consumer group " + name));
            jdbc.sql(UPDATE_GROUP)
                    .param("groupId", group.id())
                    .params(params(definition))
                    .param("now", now)
                    .update();
        });
        change.added().forEach(group -> addGroup(queue.id(), group, now));
    }

    private void addGroup(long queueId, GroupDraft draft, long now) {
        insertGroup(queueId, draft.name(), null, draft.definition(), now);
        if (draft.deadLetters()) {
            String deadLetterGroup = ConsumerGroup.deadLetterGroup(draft.name());
            insertGroup(queueId, deadLetterGroup, draft.name(), GroupDefinition.DISABLED, now);
        }
    }

    private void insertGroup(
            long queueId, String name, @Nullable String deadLettersOf, GroupDefinition definition, long now) {
        jdbc.sql(INSERT_GROUP)
                .param("queueId", queueId)
                .param("name", name)
                .param("primary", name.equals(ConsumerGroup.PRIMARY))
                .param("deadLettersOf", deadLettersOf)
                .params(params(definition))
                .param("now", now)
                .update();
    }

    @Override
    public Optional<Queue> removeGroup(QueueKey key, String name) {
        return lock(key)
                .flatMap(queue -> queue.group(name)
                        .filter(group -> !group.primary())
                        .flatMap(group -> {
                            List<Integer> ids = Stream.concat(Stream.of(group), queue.deadLetterGroup(group).stream())
                                    .map(ConsumerGroup::id)
                                    .toList();
                            discard(ids);
                            jdbc.sql(DELETE_GROUPS).param("groupIds", ids).update();
                            update(queue.id(), queue.definition(), clocks.now(key.account()));
                            return changed(key);
                        }));
    }

    @Override
    public Optional<Queue> purge(QueueKey key, Predicate<ConsumerGroup> chosen) {
        return lock(key).flatMap(queue -> {
            List<Integer> ids = queue.groups().stream()
                    .filter(chosen)
                    .map(ConsumerGroup::id)
                    .toList();
            if (ids.isEmpty()) {
                return Optional.of(queue);
            }
            discard(ids);
            jdbc.sql(NEW_GROUP_IDS).param("groupIds", ids).update(); // under which they have no deliveries yet
            jdbc.sql(RAISE_VERSION).param("id", queue.id()).update();
            return changed(key);
        });
    }

    @Override
    public boolean delete(QueueKey key) {
        Optional<Queue> queue = lock(key);
        queue.ifPresent(found -> {
            discard(found.groups().stream().map(ConsumerGroup::id).toList());
            jdbc.sql(DELETE).param("id", found.id()).update();
            jdbc.sql(ChangeCounter.RAISE).update();
        });
        return queue.isPresent();
    }

    /** Finds a queue and locks it against changes, purges and deletion until the transaction ends. */
    private Optional<Queue> lock(QueueKey key) {
        return jdbc.sql(LOCK).params(params(key)).query(Long.class).optional().flatMap(id -> find(key));
    }

    private void update(long id, QueueDefinition definition, long now) {
        jdbc.sql(UPDATE)
                .param("id", id)
                .params(params(definition))
                .param("now", now)
                .update();
    }

    /** Marks groups as discarded. Maintenance then removes their deliveries in small steps. */
    private void discard(List<Integer> groupIds) {
        jdbc.sql(DISCARD)
                .param("groupIds", groupIds)
                .param("since", clocks.service().now())
                .update();
    }

    /** Applies a new delay, counted from sending, to the messages of a FIFO queue that were never received. */
    private void delayWaiting(int groupId, Duration delay) {
        jdbc.sql(LOCK_MESSAGE_GROUPS)
                .param("groupId", groupId)
                .query(String.class)
                .list();
        jdbc.sql(DELAY_WAITING)
                .param("groupId", groupId)
                .param("delay", delay.toMillis())
                .update();
        jdbc.sql(READY_WAITING).param("groupId", groupId).update();
    }

    /** Ends a change: reads the changed queue and lets all nodes notice the change. */
    private Optional<Queue> changed(QueueKey key) {
        Optional<Queue> queue = find(key);
        jdbc.sql(ChangeCounter.RAISE).update();
        return queue;
    }

    private static Map<String, @Nullable Object> params(QueueDefinition definition) {
        QueueSettings settings = definition.settings();
        Redrive redrive = settings.redrive();
        Map<String, @Nullable Object> params = new HashMap<>();
        params.put("delay", settings.delay().toMillis());
        params.put("visibilityTimeout", settings.visibilityTimeout().toMillis());
        params.put("retention", settings.retention().toMillis());
        params.put("receiveWait", settings.receiveWait().toMillis());
        params.put("maximumMessageSize", settings.maximumMessageSize());
        params.put("deadLetterQueue", redrive == null ? null : redrive.deadLetterQueue());
        params.put("maxReceiveCount", redrive == null ? null : redrive.maxReceiveCount());
        params.put("deduplicationScope", settings.deduplicationScope().name());
        params.put("bucketing", settings.bucketing().name());
        params.put("attributes", JsonText.write(definition.attributes()));
        params.put("tags", JsonText.write(definition.tags()));
        return params;
    }

    private static Map<String, @Nullable Object> params(GroupDefinition definition) {
        Map<String, @Nullable Object> params = new HashMap<>();
        params.put("enabled", definition.enabled());
        params.put("filter", definition.filter());
        params.put("maxReceiveCount", definition.maxReceiveCount());
        params.put("attributes", JsonText.write(definition.attributes()));
        params.put("tags", JsonText.write(definition.tags()));
        return params;
    }
}
