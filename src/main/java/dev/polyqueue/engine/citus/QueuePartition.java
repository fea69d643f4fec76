package dev.polyqueue.engine.citus;

import dev.polyqueue.engine.sql.BoundStatement;
import dev.polyqueue.engine.sql.Pipeline;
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

    /** Returns the partition of a single queue. */
    public static <R> QueuePartition<R> of(long queueId, List<R> rows) {
        return new QueuePartition<>(rows, queueId, false);
    }

    /** Begins a statement with the parameters {@code queueId} and {@code anyQueue}. */
    public StatementSpec sql(JdbcClient jdbc, String statement) {
        return jdbc.sql(statement).param("queueId", queueId).param("anyQueue", anyQueue);
    }

    /** Like {@link #sql}, for a {@link Pipeline}. */
    public BoundStatement bind(String statement) {
        return new BoundStatement(statement).param("queueId", queueId).param("anyQueue", anyQueue);
    }

    /**
     * Adapts an {@code INSERT ... VALUES (:queueId, unnest(...), ...)} to this partition. Citus passes this form on to
     * one shard without planning it, as long as no expression surrounds an {@code unnest}. For rows of several queues,
     * the IDs come from the array {@code queueIds} instead.
     */
    public String insert(String statement) {
        return anyQueue ? statement.replace("VALUES (:queueId,", "VALUES (unnest(:queueIds::int8[]),") : statement;
    }
}
