package dev.polyqueue.engine.queue;

import static dev.polyqueue.engine.database.SqlArrays.ints;
import static dev.polyqueue.engine.database.SqlArrays.longs;

import dev.polyqueue.engine.EngineException.QueueChanged;
import dev.polyqueue.engine.database.BoundStatement;
import dev.polyqueue.engine.database.Distribution;
import java.util.Collection;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * What statements on messages must know of a queue: its version, and which consumer groups it has. They cannot read the queue itself,
 * which on Citus is on another node. Whoever changes a queue calls {@link #activate} or {@link #deactivate} in the same transaction.
 */
@Repository
public class ActiveConsumerGroupRepository {

    private static final String DELETE_OTHERS = """
            DELETE FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id <> ALL (:consumerGroupId::int4[])
            """;

    private static final String UPSERT = """
            INSERT INTO active_consumer_group (queue_id, queue_version, consumer_group_id)
            SELECT :queueId, :queueVersion, id FROM unnest(:consumerGroupId::int4[]) AS consumer_group(id) ORDER BY id
            ON CONFLICT (queue_id, consumer_group_id) DO UPDATE SET queue_version = EXCLUDED.queue_version
            """;

    private static final String COUNT_CURRENT = """
            SELECT count(*) FROM unnest(:queueIds::int8[], :queueVersion::int8[]) AS known(queue_id, version)
            CROSS JOIN LATERAL (
              SELECT queue_version FROM active_consumer_group
              WHERE queue_id = known.queue_id AND (:anyQueue OR queue_id = :queueId) LIMIT 1) AS active
            WHERE active.queue_version = known.version
            """;

    private final JdbcClient jdbc;
    private final Distribution distribution;

    ActiveConsumerGroupRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /**
     * Lets a queue take messages as it is now, and no longer as it was. Waits for transactions that have locked its consumer groups.
     *
     * @param queue one whose row this transaction has written, so that nobody can change it meanwhile
     */
    public void activate(Queue queue) {
        int[] ids = ints(queue.allConsumerGroups(), ConsumerGroup::id);
        deleteOthers(queue.id(), ids);
        jdbc.sql(UPSERT)
                .param("queueId", queue.id())
                .param("queueVersion", queue.version())
                .param("consumerGroupId", ids)
                .update();
    }

    /** Lets a queue take no more messages. Waits like {@link #activate}. */
    public void deactivate(long queueId) {
        deleteOthers(queueId, new int[0]);
    }

    private void deleteOthers(long queueId, int[] kept) {
        jdbc.sql(DELETE_OTHERS)
                .param("queueId", queueId)
                .param("consumerGroupId", kept)
                .update();
    }

    /** Statements that throw {@link QueueChanged} if one of the queues is outdated; the transaction must then roll back. */
    public List<BoundStatement> versionChecks(Collection<Queue> queues) {
        return distribution.split(queues, Queue::id).stream()
                .map(part -> part.bind(COUNT_CURRENT)
                        .param("queueIds", longs(part.rows(), Queue::id))
                        .param("queueVersion", longs(part.rows(), Queue::version))
                        .onRow(row -> {
                            if (row.getInt(1) < part.rows().size()) {
                                throw new QueueChanged();
                            }
                        }))
                .toList();
    }
}
