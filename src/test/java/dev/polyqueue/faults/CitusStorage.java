package dev.polyqueue.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.HaltedNode;
import dev.polyqueue.testing.TestDatabase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A database on a Citus cluster. It begins with one worker. Servers take the nodes in turn, the coordinator too. */
final class CitusStorage implements Storage {

    private static final String TERMINATE = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = ? AND backend_type = 'client backend'
            """;

    private static final String SHARDS = """
            SELECT shardid FROM pg_dist_shard JOIN pg_dist_shard_placement USING (shardid)
            WHERE logicalrelid = 'delivery'::regclass AND nodename = ? AND nodeport = ?
            """;

    private final CitusCluster citus;
    private final TestDatabase database;
    private final List<CitusCluster.Node> nodes;
    private int servers;

    CitusStorage(CitusCluster citus) {
        this.citus = citus;
        this.nodes = new ArrayList<>(List.of(worker(0), citus.coordinator()));
        database = citus.newPlainDatabase();
        citus.install(database, List.of(worker(0)));
    }

    @Override
    public TestDatabase database() {
        return database;
    }

    @Override
    public Optional<TestDatabase> nextNode() {
        return Optional.of(citus.on(nodes.get(servers++ % nodes.size()), database.name()));
    }

    @Override
    public void inject(Fault fault, Schedule.Step step) throws SQLException, InterruptedException {
        int victim = step.dropsData() ? 1 : 0; // either will do, as long as the seed decides
        switch (fault) {
            case TERMINATED_CONNECTIONS ->
                nodes.forEach(node -> control(node).jdbc().queryForList(TERMINATE, database.name()));
            case DATABASE_CRASH -> HaltedNode.kill(control(citus.coordinator())).close();
            case WORKER_KILL -> last(HaltedNode.kill(control(worker(victim))), step);
            case WORKER_PAUSE -> last(HaltedNode.freeze(control(worker(victim))), step);
            case WORKER_JOIN -> {
                citus.add(database, worker(1));
                nodes.add(1, worker(1));
                database.jdbc().execute("SELECT rebalance_table_shards(rebalance_strategy => 'by_shard_count')");
                assertThat(shards(worker(1))).as("shards of the new worker").isNotEmpty();
            }
            case SHARD_MOVES -> {
                List<Long> first = shards(worker(0));
                move(shards(worker(1)), worker(1), worker(0));
                move(first, worker(0), worker(1));
            }
            default -> throw new IllegalArgumentException(fault.name());
        }
    }

    private static void last(HaltedNode halted, Schedule.Step step) throws SQLException, InterruptedException {
        try (halted) {
            Nemesis.letPass(step.duration().multipliedBy(2)); // long enough for servers to notice, in most cases
        }
    }

    private List<Long> shards(CitusCluster.Node worker) {
        return database.jdbc().queryForList(SHARDS, Long.class, worker.host(), worker.port());
    }

    private void move(List<Long> shards, CitusCluster.Node from, CitusCluster.Node to) {
        shards.forEach(shard -> database.jdbc()
                .queryForList(
                        "SELECT citus_move_shard_placement(?, ?, ?, ?, ?)",
                        shard,
                        from.host(),
                        from.port(),
                        to.host(),
                        to.port()));
    }

    private CitusCluster.Node worker(int index) {
        return citus.workers().get(index);
    }

    private TestDatabase control(CitusCluster.Node node) {
        return citus.on(node, "postgres");
    }
}
