package dev.polyqueue.engine.database;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * The rows for one execution of a statement that can serve several queues, see {@link Distribution#split}.
 *
 * <p>Such a statement has {@code (:anyQueue OR queue_id = :queueId)} for each table. Citus plans with the values, and so finds the shard.
 * PostgreSQL plans without them, and so cannot take the condition for a reason to read a whole queue, as it may with {@code = ANY}.
 *
 * @param queueId the queue of all rows, unless {@code anyQueue}
 * @param anyQueue whether the rows are of several queues
 */
public record Part<R>(List<R> rows, long queueId, boolean anyQueue) {

    /** Begins a statement with the parameters {@code queueId} and {@code anyQueue}. */
    public StatementSpec sql(JdbcClient jdbc, String statement) {
        return jdbc.sql(statement).param("queueId", queueId).param("anyQueue", anyQueue);
    }
}
