package dev.polyqueue.engine.citus;

import dev.polyqueue.engine.sql.SqlArrays;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * The rows that one execution of a statement serves if it covers all queues of a shard. {@link ShardRunner} creates
 * these. The statement uses <code>${inShard(queue_id)}</code> of {@link CitusSql}.
 *
 * @param queueIds the queues or topics of the rows; empty on plain PostgreSQL, where one execution serves all
 */
public record Shard<R>(List<R> rows, List<Long> queueIds) {

    /** The only shard of plain PostgreSQL. */
    public static <R> Shard<R> whole(List<R> rows) {
        return new Shard<>(rows, List.of());
    }

    /** The rows of one queue or topic. */
    public static <R> Shard<R> of(long queueId, List<R> rows) {
        return new Shard<>(rows, List.of(queueId));
    }

    /**
     * Converts a partition, for a table whose indexes begin with the distribution column. The shard's condition keeps
     * the planner from reading such a table by that column
     * alone.
     */
    public static <R> Shard<R> of(QueuePartition<R> part) {
        return part.anyQueue() ? whole(part.rows()) : of(part.queueId(), part.rows());
    }

    /** Begins a statement with the parameters {@code anyQueue}, {@code queueId} and {@code queueIds}. */
    public StatementSpec sql(JdbcClient jdbc, String statement) {
        return jdbc.sql(statement)
                .param("anyQueue", queueIds.isEmpty())
                .param("queueId", queueIds.isEmpty() ? 0L : queueIds.getFirst())
                .param("queueIds", SqlArrays.longs(queueIds, Long::longValue));
    }
}
