package dev.polyqueue.platform.database;

import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Statements about the nodes of a Citus cluster. They run on the coordinator. */
@Repository
class CitusRepository {

    /** Opens a new connection to each worker, so it does not hang on one that has gone silent. */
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

    private static final String ONE_FOR_EACH_NODE = """
            SELECT DISTINCT ON (groupid) id FROM generate_series(-5000::int8, -1) AS id
            JOIN pg_dist_placement ON shardid = get_shard_id_for_distribution_column('delivery', id)
            """;

    private static final String WRITE = "INSERT INTO coordinator_write VALUES (decode(repeat('00', 65536), 'hex'))";

    /**
     * What a worker has answered.
     *
     * @param worker its host and port
     * @param result the only value of the only row, or the error
     */
    record Answer(String worker, boolean success, String result) {}

    private final JdbcClient jdbc;

    CitusRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Whether the migrations have distributed the tables. A database has the extension for a while before. */
    boolean areTablesDistributed() {
        return jdbc.sql(DISTRIBUTED).query(Boolean.class).single();
    }

    /** @param query returns one value */
    List<Answer> askWorkers(String query) {
        return jdbc.sql(ON_WORKERS)
                .param("command", query)
                .query((row, n) -> new Answer(row.getString(1), row.getBoolean(2), row.getString(3)))
                .list();
    }

    /** The IDs of the queues and topics whose messages are on these workers. */
    Set<Long> storedOn(List<String> workers) {
        return Set.copyOf(jdbc.sql(STORED_ON)
                .param("workers", workers.toArray(String[]::new))
                .query((row, n) -> row.getLong(1))
                .list());
    }

    /** For each node that has shards, an ID of no queue, whose messages would be there. */
    List<Long> unusedQueueIdOfEachNode() {
        return jdbc.sql(ONE_FOR_EACH_NODE).query((row, n) -> row.getLong(1)).list();
    }

    /** Writes enough to need new space on the coordinator's disk. The transaction must roll back. */
    void writeOnCoordinator() {
        jdbc.sql(WRITE).update();
    }
}
