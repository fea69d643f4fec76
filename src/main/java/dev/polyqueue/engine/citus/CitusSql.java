package dev.polyqueue.engine.citus;

import dev.polyqueue.engine.sql.SqlFragments;
import java.util.Map;

/** The SQL fragments that exist only for Citus. On plain PostgreSQL, none of them changes what a statement does. */
public final class CitusSql {

    /**
     * <code>${inPartition(queue_id)}</code>: the row belongs to the {@link QueuePartition} that the statement runs for.
     * A statement needs this condition once for each distributed table that it reads.
     *
     * <p>Citus plans with the parameter values, and so finds the shard. PostgreSQL plans without them, and so cannot
     * use the condition to read a whole queue, as it might with {@code = ANY}. A Citus node might still do that, which
     * is why joins with arrays of keys also compare the queue ID.
     */
    private static final String IN_PARTITION = "(:anyQueue OR %s = :queueId)";

    /**
     * <code>${inShard(queue_id)}</code>: the row belongs to the {@link Shard} that the statement runs for. A statement
     * needs this condition once for each distributed table that it reads.
     *
     * <p>The second term is redundant. It keeps the planner from using the condition for an index scan, which would
     * lose the order of that index.
     */
    private static final String IN_SHARD = "(:anyQueue OR %s = :queueId OR %s = ANY (:queueIds))";

    /**
     * Holds a shard: this deletion matches no row, but Citus now treats the transaction as a writer of the shard, and
     * waits for it before moving the shard to another node.
     */
    static final String HOLD =
            "DELETE FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = 0 AND queue_version < 0";

    /**
     * <code>${holdShard}</code>: makes a {@code SELECT} {@linkplain #HOLD hold} its shard. In the writer's batches,
     * that only saves a round trip, because {@link ShardHoldingTemplate} holds every shard.
     *
     * <p>Other transactions need it for their first row lock on a queue, which a move would leave behind. They also
     * need it between reading a queue and an {@code INSERT ... SELECT} into it from another shard, which Citus would
     * not count as a write when it commits.
     */
    private static final String HOLD_SHARD = "WITH held AS (" + HOLD + ")";

    public static final SqlFragments FRAGMENTS =
            new SqlFragments(Map.of("inPartition", IN_PARTITION, "inShard", IN_SHARD, "holdShard", HOLD_SHARD));

    private CitusSql() {}

    /** Replaces the placeholders of this class in a statement. */
    public static String expand(String statement) {
        return FRAGMENTS.expand(statement);
    }
}
