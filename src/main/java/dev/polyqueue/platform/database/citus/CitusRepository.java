package dev.polyqueue.platform.database.citus;

import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Queries the nodes of a Citus cluster. All statements run on the coordinator. */
@Repository
public class CitusRepository {

    /** Runs a command on each worker over a new connection, so it cannot hang on a dead connection. */
    private static final String ON_WORKERS = """
            SELECT nodename || ':' || nodeport AS worker, success, result FROM run_command_on_workers(:command)
            """;

    private static final String DISTRIBUTED =
            "SELECT EXISTS (SELECT 1 FROM pg_dist_partition WHERE logicalrelid = to_regclass('coordinator_write'))";

    private static final String STORED_ON = """
            SELECT id FROM (SELECT id FROM queue UNION SELECT id FROM topic) AS owner
            WHERE get_shard_id_for_distribution_column('delivery', id) = ANY (ARRAY(
              SELECT shardid FROM pg_dist_shard_placement WHERE nodename || ':' || nodeport = ANY (:workers::text[])))
            """;

    /**
     * Tries negative IDs, which no queue has, and keeps one for each node. There are far more of them than shards, so
     * that every node is hit.
     */
    private static final String ONE_FOR_EACH_NODE = """
            SELECT DISTINCT ON (groupid) id FROM generate_series(-5000::int8, -1) AS id
            JOIN pg_dist_placement ON shardid = get_shard_id_for_distribution_column('delivery', id)
            """;

    private static final String WRITE = "INSERT INTO coordinator_write VALUES (decode(repeat('00', 65536), 'hex'))";

    /**
     * A worker's response to a query.
     *
     * @param worker the worker's host and port
     * @param result the query's single value, or the error message
     */
    public record Answer(String worker, boolean success, String result) {}

    private final JdbcClient jdbc;

    CitusRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Whether the migrations have distributed the tables. The extension is installed some time before that. */
    public boolean areTablesDistributed() {
        return jdbc.sql(DISTRIBUTED).query(Boolean.class).single();
    }

    /** Runs a query that returns a single value on every worker. */
    public List<Answer> askWorkers(String query) {
        return jdbc.sql(ON_WORKERS)
                .param("command", query)
                .query((row, n) ->
                        new Answer(row.getString("worker"), row.getBoolean("success"), row.getString("result")))
                .list();
    }

    /** The IDs of the queues and topics whose messages are on these workers. */
    public Set<Long> storedOn(List<String> workers) {
        return Set.copyOf(jdbc.sql(STORED_ON)
                .param("workers", workers.toArray(String[]::new))
                .query((row, n) -> row.getLong("id"))
                .list());
    }

    /** Returns one unused queue ID per node with shards, chosen so that the queue's messages would be on that node. */
    public List<Long> unusedQueueIdOfEachNode() {
        return jdbc.sql(ONE_FOR_EACH_NODE).query((row, n) -> row.getLong("id")).list();
    }

    /** Writes enough to need new space on the coordinator's disk. The transaction must roll back. */
    public void writeOnCoordinator() {
        jdbc.sql(WRITE).update();
    }
}
