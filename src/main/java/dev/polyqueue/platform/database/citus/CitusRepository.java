package dev.polyqueue.platform.database.citus;

import dev.polyqueue.engine.citus.NodeAffinity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /** Looks each shard up in a JSON object, because our transactions' settings rule out a hash join. */
    private static final String WORKERS = """
            SELECT id, (SELECT jsonb_object_agg(shardid, nodename || ':' || nodeport) FROM pg_dist_shard_placement)
                       ->> get_shard_id_for_distribution_column('delivery', id)::text AS worker
            FROM (SELECT id FROM queue UNION SELECT id FROM topic UNION SELECT generate_series(:minProbeId::int8, -1)) AS owner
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
                .query((row, _) ->
                        new Answer(row.getString("worker"), row.getBoolean("success"), row.getString("result")))
                .list();
    }

    /** The host and port of the worker that stores each queue's, topic's or probe's messages, by its ID. */
    public Map<Long, String> workersById() {
        Map<Long, String> workers = new HashMap<>();
        jdbc.sql(WORKERS).param("minProbeId", NodeAffinity.MIN_PROBE_ID).query(row -> {
            workers.put(row.getLong("id"), row.getString("worker"));
        });
        return workers;
    }

    /** Returns one unused queue ID per node with shards, chosen so that the queue's messages would be on that node. */
    public List<Long> unusedQueueIdOfEachNode() {
        return jdbc.sql(ONE_FOR_EACH_NODE).query((row, _) -> row.getLong("id")).list();
    }

    /** Writes enough to need new space on the coordinator's disk. The transaction must roll back. */
    public void writeOnCoordinator() {
        jdbc.sql(WRITE).update();
    }
}
