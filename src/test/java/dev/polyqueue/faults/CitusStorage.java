package dev.polyqueue.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.HaltedNode;
import dev.polyqueue.testing.TestDatabase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.springframework.dao.PessimisticLockingFailureException;

/** A database on a Citus cluster. It begins with two workers, and a third joins. */
final class CitusStorage implements Storage {

    /** What a server lists as its nodes. Servers take these in turn, and the seed decides which comes first. */
    private enum Listing {
        COORDINATOR,
        ONE_WORKER,
        ALL_WORKERS
    }

    private static final int MAX_MOVE_ATTEMPTS = 5;

    private static final String TERMINATE = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = ? AND backend_type = 'client backend'
            """;

    private static final String SHARDS = """
            SELECT shardid FROM pg_dist_shard JOIN pg_dist_shard_placement USING (shardid)
            WHERE logicalrelid = 'delivery'::regclass AND nodename = ? AND nodeport = ?
            """;

    private final CitusCluster citus;
    private final TestDatabase database;
    private final List<CitusCluster.Node> workers;
    private final Random random;
    private long turn;

    CitusStorage(CitusCluster citus, long seed) {
        this.citus = citus;
        this.workers = new ArrayList<>(citus.workers().subList(0, 2));
        this.random = new Random(seed);
        this.turn = seed;
        database = citus.newPlainDatabase();
        citus.install(database, workers);
    }

    @Override
    public TestDatabase database() {
        return database;
    }

    @Override
    public List<TestDatabase> nextNodes() {
        List<CitusCluster.Node> nodes = switch (Listing.values()[Math.floorMod(turn++, Listing.values().length)]) {
            case COORDINATOR -> List.of(citus.coordinator());
            case ONE_WORKER -> List.of(anyWorker());
            case ALL_WORKERS -> workers;
        };
        return nodes.stream().map(node -> citus.on(node, database.name())).toList();
    }

    @Override
    public void inject(Fault fault, Schedule.Step step) throws SQLException, InterruptedException {
        switch (fault) {
            case TERMINATED_CONNECTIONS ->
                Stream.concat(workers.stream(), Stream.of(citus.coordinator()))
                        .forEach(node -> control(node).jdbc().queryForList(TERMINATE, database.name()));
            case DATABASE_CRASH -> HaltedNode.kill(control(citus.coordinator())).close();
            case WORKER_KILL -> last(HaltedNode.kill(control(anyWorker())), step);
            case WORKER_PAUSE -> last(HaltedNode.freeze(control(anyWorker())), step);
            case WORKER_JOIN -> join(citus.workers().get(workers.size()));
            case WORKER_DRAIN -> drainAndRefill(anyWorker());
            case SHARD_MOVES -> {
                for (int round = 0; round < workers.size(); round++) {
                    rotateShards();
                }
            }
            default -> throw new IllegalArgumentException(fault.name());
        }
    }

    private void join(CitusCluster.Node worker) {
        citus.add(database, worker);
        workers.add(worker);
        rebalanceOnto(worker);
    }

    /** The worker stays in the cluster, because servers may list it, and later faults should find shards on it. */
    private void drainAndRefill(CitusCluster.Node worker) {
        CitusCluster.dropOrphanedShards(database);
        runMove("SELECT citus_drain_node(?, ?, rebalance_strategy => 'by_shard_count')", worker.host(), worker.port());
        assertThat(shards(worker)).as("the drained worker's shards").isEmpty();
        database.jdbc()
                .queryForList(
                        "SELECT citus_set_node_property(?, ?, 'shouldhaveshards', true)", worker.host(), worker.port());
        rebalanceOnto(worker);
    }

    private void rebalanceOnto(CitusCluster.Node worker) {
        CitusCluster.dropOrphanedShards(database);
        runMove("SELECT rebalance_table_shards(rebalance_strategy => 'by_shard_count')");
        assertThat(shards(worker)).as("the worker's shards after rebalancing").isNotEmpty();
    }

    /** Moves every shard to the next worker. */
    private void rotateShards() {
        CitusCluster.dropOrphanedShards(database);
        List<List<Long>> before = workers.stream().map(this::shards).toList();
        for (int i = 0; i < workers.size(); i++) {
            move(before.get(i), workers.get(i), workers.get((i + 1) % workers.size()));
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
        shards.forEach(shard -> runMove(
                "SELECT citus_move_shard_placement(?, ?, ?, ?, ?)",
                shard,
                from.host(),
                from.port(),
                to.host(),
                to.port()));
    }

    /** Citus may cancel a move to resolve a deadlock with a writer. Its background rebalancer then retries too. */
    private void runMove(String sql, Object... arguments) {
        for (int attempt = 1; ; attempt++) {
            try {
                database.jdbc().queryForList(sql, arguments);
                return;
            } catch (PessimisticLockingFailureException deadlock) {
                if (attempt == MAX_MOVE_ATTEMPTS) {
                    throw deadlock;
                }
                System.out.println("Fault test: retrying after " + deadlock.getMessage());
                CitusCluster.dropOrphanedShards(database);
            }
        }
    }

    private CitusCluster.Node anyWorker() {
        return workers.get(random.nextInt(workers.size()));
    }

    private TestDatabase control(CitusCluster.Node node) {
        return citus.on(node, "postgres");
    }
}
