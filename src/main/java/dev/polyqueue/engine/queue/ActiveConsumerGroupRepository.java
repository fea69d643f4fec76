package dev.polyqueue.engine.queue;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Maintains {@code active_consumer_group}, a copy of each queue's version, consumer group IDs and pauses, stored next
 * to its messages. Statements on messages read this copy because, on Citus, the {@code queue} table is on another
 * node. Every change to a queue must call {@link #activate} or {@link #deactivate} in the same transaction.
 */
@Repository
public class ActiveConsumerGroupRepository {

    private static final String DELETE_OTHERS = """
            DELETE FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id <> ALL (:consumerGroupId::int4[])
            """;

    /** Stores the queue's version for each of its consumer groups. Locks the rows in ID order to avoid deadlocks. */
    private static final String UPSERT = """
            INSERT INTO active_consumer_group (queue_id, queue_version, consumer_group_id, paused_until)
            SELECT :queueId, :queueVersion, id, paused_until
            FROM unnest(:consumerGroupId::int4[], :pausedUntil::int8[]) AS consumer_group(id, paused_until) ORDER BY id
            ON CONFLICT (queue_id, consumer_group_id) DO UPDATE
              SET queue_version = EXCLUDED.queue_version, paused_until = EXCLUDED.paused_until
            """;

    /** Deletes the rows of several queues. The subquery locks them in ID order, to avoid deadlocks. */
    private static final String DELETE_ALL = CitusSql.expand("""
            DELETE FROM active_consumer_group
            WHERE ${inPartition(queue_id)} AND (queue_id, consumer_group_id) IN (
              SELECT queue_id, consumer_group_id FROM active_consumer_group
              WHERE ${inPartition(queue_id)} AND queue_id = ANY (:queueIds::int8[])
              ORDER BY queue_id, consumer_group_id FOR UPDATE)
            """);

    private static final String ORIGINALS = """
            SELECT queue.id, queue.version, consumer_group.consumer_group_id
            FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id
            WHERE queue.id = ANY (:queueIds::int8[])
            """;

    private static final String INSERT = """
            INSERT INTO active_consumer_group (queue_id, queue_version, consumer_group_id, paused_until)
            VALUES (:rowQueueId, unnest(:queueVersion::int8[]), unnest(:consumerGroupId::int4[]), DEFAULT)
            """;

    /**
     * Counts the given queues that still have the given version. All rows of a queue have the same version, so one row
     * for each queue is enough. A deleted queue has no row, and is not counted.
     */
    private static final String COUNT_CURRENT = CitusSql.expand("""
            SELECT count(*) AS current_queues FROM unnest(:queueIds::int8[], :queueVersion::int8[]) AS known(queue_id, version)
            CROSS JOIN LATERAL (
              SELECT queue_version FROM active_consumer_group
              WHERE queue_id = known.queue_id AND ${inPartition(queue_id)} LIMIT 1) AS active
            WHERE active.queue_version = known.version
            """);

    private record Row(long queueId, long version, int consumerGroupId) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;

    ActiveConsumerGroupRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /**
     * Stores the queue's current version and consumer groups, so that sends based on an older version are rejected.
     * Waits for transactions that have locked its consumer groups.
     *
     * @param queue a queue whose row this transaction has written, so that nobody else can change it meanwhile
     */
    public void activate(Queue queue) {
        deleteOthers(queue.id(), ints(queue.allConsumerGroups(), ConsumerGroup::id));
        add(queue);
    }

    /** Like {@link #activate}, for a queue that has no rows to delete because it is new. */
    void add(Queue queue) {
        jdbc.sql(UPSERT)
                .param("queueId", queue.id())
                .param("queueVersion", queue.version())
                .param("consumerGroupId", ints(queue.allConsumerGroups(), ConsumerGroup::id))
                .param("pausedUntil", longs(queue.allConsumerGroups(), queue::pausedUntil))
                .update();
    }

    /** Removes all of a queue's rows, so that sends to it are rejected. Waits like {@link #activate}. */
    public void deactivate(long queueId) {
        deleteOthers(queueId, new int[0]);
    }

    /** Like {@link #activate}, for many queues that this transaction has created, or purged and resumed. */
    public void activateAll(Set<Long> queueIds) {
        if (queueIds.isEmpty()) {
            return;
        }
        deactivateAll(queueIds);
        List<Row> rows = jdbc.sql(ORIGINALS)
                .param("queueIds", longs(queueIds, Long::longValue))
                .query((row, _) -> new Row(row.getLong("id"), row.getLong("version"), row.getInt("consumer_group_id")))
                .list();
        for (QueuePartition<Row> part : distribution.split(rows, Row::queueId)) {
            part.insert(jdbc, INSERT, longs(part.rows(), Row::queueId))
                    .param("queueVersion", longs(part.rows(), Row::version))
                    .param("consumerGroupId", ints(part.rows(), Row::consumerGroupId))
                    .update();
        }
    }

    /** Like {@link #deactivate}, for many queues. */
    public void deactivateAll(Set<Long> queueIds) {
        for (QueuePartition<Long> part : distribution.split(queueIds, Long::longValue)) {
            part.sql(jdbc, DELETE_ALL)
                    .param("queueIds", longs(part.rows(), Long::longValue))
                    .update();
        }
    }

    private void deleteOthers(long queueId, int[] kept) {
        jdbc.sql(DELETE_OTHERS)
                .param("queueId", queueId)
                .param("consumerGroupId", kept)
                .update();
    }

    /** @throws QueueChangedException if one of the queues is outdated; the transaction must then roll back */
    public void requireCurrent(Collection<Queue> queues) {
        for (QueuePartition<Queue> part : distribution.split(queues, Queue::id)) {
            int current = part.sql(jdbc, COUNT_CURRENT)
                    .param("queueIds", longs(part.rows(), Queue::id))
                    .param("queueVersion", longs(part.rows(), Queue::version))
                    .query((row, _) -> row.getInt("current_queues"))
                    .single();
            if (current < part.rows().size()) {
                throw new QueueChangedException();
            }
        }
    }
}
