package dev.polyqueue.engine.citus;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * The rows of a batch that one execution of a statement serves: all rows on plain PostgreSQL, and the rows of one queue
 * on Citus. {@link Distribution#split} creates partitions. The statement uses <code>${inPartition(queue_id)}</code> of
 * {@link CitusSql}.
 *
 * @param queueId the queue of all rows, unless {@code anyQueue} is set
 * @param anyQueue whether the rows belong to several queues
 */
public record QueuePartition<R>(List<R> rows, long queueId, boolean anyQueue) {

    private static final String ROW_QUEUE_ID = ":rowQueueId";

    /** Returns the partition of a single queue. */
    public static <R> QueuePartition<R> of(long queueId, List<R> rows) {
        return new QueuePartition<>(rows, queueId, false);
    }

    /**
     * Begins a statement with the parameters {@code queueId} and {@code anyQueue}.
     *
     * @throws IllegalArgumentException if the rows belong to several queues, but the statement serves only one
     */
    public StatementSpec sql(JdbcClient jdbc, String statement) {
        if (anyQueue && !statement.contains(":anyQueue")) {
            throw new IllegalArgumentException(
                    "A statement for several queues needs ${inPartition}, or QueuePartition.insert: " + statement);
        }
        return jdbc.sql(statement).param("queueId", queueId).param("anyQueue", anyQueue);
    }

    /**
     * Begins an {@code INSERT ... VALUES (:rowQueueId, unnest(...), ...)}. For a single queue, the placeholder becomes
     * a plain parameter, so that Citus passes the statement on to one shard without planning it. That works as long as
     * no expression surrounds an {@code unnest}.
     *
     * @param queueIds the queue ID of each row to insert
     * @throws IllegalArgumentException if the statement lacks the placeholder
     */
    public StatementSpec insert(JdbcClient jdbc, String statement, long[] queueIds) {
        if (!statement.contains(ROW_QUEUE_ID)) {
            throw new IllegalArgumentException("Write " + ROW_QUEUE_ID + " for each row's queue ID in: " + statement);
        }
        return anyQueue
                ? jdbc.sql(statement.replace(ROW_QUEUE_ID, "unnest(:rowQueueId::int8[])"))
                        .param("rowQueueId", queueIds)
                : jdbc.sql(statement).param("rowQueueId", queueId);
    }
}
