package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.sql.BoundStatement;
import dev.polyqueue.engine.sql.Pipeline;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * The rows for one execution of a statement that can serve several queues, see {@link Distribution#split}.
 *
 * <p>Such a statement has {@code (:anyQueue OR queue_id = :queueId)} for each table. Citus plans with the values, and so finds the shard.
 * PostgreSQL plans without them, and so cannot take the condition for a reason to read a whole queue, as it may with {@code = ANY}.
 * A node of Citus would, so a join with arrays of keys includes the queue. The condition then seems to leave few keys too.
 *
 * @param queueId the queue of all rows, unless {@code anyQueue}
 * @param anyQueue whether the rows are of several queues
 */
public record Part<R>(List<R> rows, long queueId, boolean anyQueue) {

    /**
     * Goes before a {@code SELECT} that takes the first row lock of a transaction on a queue, and deletes nothing. Citus would otherwise
     * move the shard to another node without waiting for the transaction, and leave the lock behind. It must also come between a
     * read of a queue and an {@code INSERT ... SELECT} into it from elsewhere, which Citus would not count as a write when it commits.
     */
    public static final String HOLD_SHARD = """
            WITH held AS (DELETE FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = 0 AND queue_version < 0)
            """;

    /** Begins a statement with the parameters {@code queueId} and {@code anyQueue}. */
    public StatementSpec sql(JdbcClient jdbc, String statement) {
        return jdbc.sql(statement).param("queueId", queueId).param("anyQueue", anyQueue);
    }

    /** Like {@link #sql}, for a {@link Pipeline}. */
    public BoundStatement bind(String statement) {
        return new BoundStatement(statement).param("queueId", queueId).param("anyQueue", anyQueue);
    }

    /**
     * The text of an {@code INSERT ... VALUES (:queueId, unnest(...), ...)}, which Citus passes on to one shard without planning it. For
     * rows of several queues, it takes their IDs from the array {@code queueIds} instead. Citus refuses an expression around
     * an {@code unnest}.
     */
    public String insert(String statement) {
        return anyQueue ? statement.replace("VALUES (:queueId,", "VALUES (unnest(:queueIds::int8[]),") : statement;
    }
}
