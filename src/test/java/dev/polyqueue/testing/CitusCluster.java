package dev.polyqueue.testing;

import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.postgresql.Driver;
import org.springframework.boot.SpringApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.testcontainers.containers.Network;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * The Citus cluster that {@link PostgresChoice} has chosen. The databases that tests create in it are dropped when all
 * have ended.
 */
public final class CitusCluster {

    private static final String IMAGE = "citusdata/citus:13.2.0"; // same as in compose.citus.yml
    private static final int PORT = 5432;

    /** With fewer, no shard can move between two workers while a third uses it. */
    private static final int WORKERS = 3;

    /** Enough for each worker to have several, and few enough to be created quickly. */
    private static final int SHARDS = 2 * WORKERS;

    /**
     * A PostgreSQL server of the cluster.
     *
     * @param host where the other nodes reach it
     * @param port where the other nodes reach it
     * @param address where the tests reach it, as host and port
     */
    public record Node(String host, int port, String address) {}

    private final List<Node> nodes;
    private final String user;
    private final String password;
    private final List<String> databases = new CopyOnWriteArrayList<>();

    /** @param nodes the coordinator first */
    private CitusCluster(List<Node> nodes, String user, String password) {
        this.nodes = nodes;
        this.user = user;
        this.password = password;
    }

    /** Returns the cluster, or skips the test if there is none. */
    public static CitusCluster get() {
        Assumptions.assumeTrue(PostgresChoice.isCitus(), PostgresChoice.NO_CITUS);
        return Chosen.CLUSTER;
    }

    public Node coordinator() {
        return nodes.get(0);
    }

    public List<Node> workers() {
        return nodes.subList(1, nodes.size());
    }

    /** Creates an empty database that all workers take part in. */
    public TestDatabase newDatabase() {
        TestDatabase database = newPlainDatabase();
        install(database, workers());
        return database;
    }

    /** Creates an empty database on the coordinator, without Citus. */
    public TestDatabase newPlainDatabase() {
        String name = "test_" + UUID.randomUUID().toString().replace("-", ""); // other runs may use the cluster too
        databases.add(name);
        create(name, coordinator());
        TestDatabase database = on(coordinator(), name);
        database.jdbc().execute("ALTER DATABASE " + name + " SET citus.shard_count = " + SHARDS);
        return database;
    }

    /** Adds Citus and some workers to a plain database. */
    public void install(TestDatabase database, List<Node> workers) {
        JdbcTemplate jdbc = database.jdbc();
        jdbc.execute("CREATE EXTENSION citus");
        jdbc.queryForList(
                "SELECT citus_set_coordinator_host(?, ?)",
                coordinator().host(),
                coordinator().port());
        workers.forEach(worker -> add(database, worker));
    }

    /** Adds a worker to a database. It gets no shards of the existing tables. */
    public void add(TestDatabase database, Node worker) {
        create(database.name(), worker);
        on(worker, database.name()).jdbc().execute("CREATE EXTENSION citus");
        // Citus copies the roles, which all databases share. Two at once fail with "tuple concurrently updated"
        synchronized (this) {
            database.jdbc().queryForList("SELECT citus_add_node(?, ?)", worker.host(), worker.port());
        }
    }

    /** A database as one of the nodes serves it. */
    public TestDatabase on(Node node, String database) {
        return new TestDatabase(database, "jdbc:postgresql://" + node.address() + "/" + database, user, password);
    }

    /** The worker that has the messages of a queue. */
    public Node workerOf(TestDatabase database, String queueName) {
        return database.jdbc().queryForObject("""
                SELECT nodename, nodeport FROM queue
                JOIN pg_dist_shard_placement ON shardid = get_shard_id_for_distribution_column('delivery', id)
                WHERE name = ?
                """, (row, n) -> node(row.getString(1), row.getInt(2)), queueName);
    }

    /** Drops the copies that moved shards have left behind. A shard cannot return to a worker that still has one. */
    public static void dropOrphanedShards(TestDatabase database) {
        await("Citus to drop the old copies of moved shards").until(() -> {
            database.jdbc().execute("CALL citus_cleanup_orphaned_resources()");
            return database.jdbc().queryForList("SELECT 1 FROM pg_dist_cleanup").isEmpty();
        });
    }

    private Node node(String host, int port) {
        return nodes.stream()
                .filter(node -> node.host().equals(host) && node.port() == port)
                .findFirst()
                .orElseThrow();
    }

    /** Nodes as {@code polyqueue.database.nodes} takes them. */
    public static String addresses(List<Node> nodes) {
        return nodes.stream().map(Node::address).collect(Collectors.joining(","));
    }

    private void create(String database, Node node) {
        on(node, "postgres").jdbc().execute("CREATE DATABASE " + database);
    }

    private void dropDatabases() {
        for (Node node : nodes) {
            JdbcTemplate jdbc = on(node, "postgres").jdbc();
            for (String database : databases) {
                jdbc.queryForList("SELECT gid FROM pg_prepared_xacts WHERE database = ?", String.class, database)
                        .forEach(id -> on(node, database).jdbc().execute("ROLLBACK PREPARED '" + id + "'"));
                jdbc.execute("DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
            }
        }
    }

    /**
     * @param url of a database on the coordinator in which the workers are registered, with the login of a superuser
     */
    private static CitusCluster at(String url) {
        Properties given = Objects.requireNonNull(Driver.parseURL(url, null), url);
        String user = given.getProperty("user", "postgres");
        String password = given.getProperty("password", "unused");
        List<Node> nodes = new ArrayList<>(new TestDatabase("", url, user, password)
                .jdbc()
                .query(
                        "SELECT nodename, nodeport FROM pg_dist_node WHERE noderole = 'primary' ORDER BY groupid",
                        (row, n) -> new Node(row.getString(1), row.getInt(2), row.getString(1) + ":" + row.getInt(2))));
        if (nodes.size() < 1 + WORKERS) {
            throw new IllegalStateException("pg_dist_node must list the coordinator and three workers, not " + nodes);
        }
        String coordinator = URI.create(url.substring("jdbc:".length())).getAuthority();
        nodes.set(0, new Node(nodes.get(0).host(), nodes.get(0).port(), coordinator));
        CitusCluster cluster = new CitusCluster(nodes, user, password);
        SpringApplication.getShutdownHandlers().add(cluster::dropDatabases);
        return cluster;
    }

    private static CitusCluster inContainers() {
        Network network = Network.newNetwork();
        List<PostgreSQLContainer> containers = Stream.of("coordinator", "worker-1", "worker-2", "worker-3")
                .map(name -> container(network, name))
                .toList();
        Startables.deepStart(containers).join();
        SpringApplication.getShutdownHandlers().add(() -> containers.forEach(PostgreSQLContainer::close));
        List<Node> nodes = containers.stream()
                .map(node -> new Node(
                        node.getNetworkAliases().get(node.getNetworkAliases().size() - 1),
                        PORT,
                        node.getHost() + ":" + node.getMappedPort(PORT)))
                .toList();
        return new CitusCluster(
                nodes, containers.get(0).getUsername(), containers.get(0).getPassword());
    }

    /** Citus runs a background worker for each database. With an init process, PostgreSQL can be paused from inside. */
    @SuppressWarnings("resource") // closed when the tests end
    private static PostgreSQLContainer container(Network network, String name) {
        return new PostgreSQLContainer(DockerImageName.parse(IMAGE).asCompatibleSubstituteFor("postgres"))
                .withNetwork(network)
                .withNetworkAliases(name)
                .withEnv("POSTGRES_HOST_AUTH_METHOD", "trust")
                .withCreateContainerCmdModifier(
                        command -> command.getHostConfig().withInit(true))
                .withCommand("postgres -c max_connections=500 -c max_worker_processes=300 -c wal_level=logical"
                        + " -c citus.recover_2pc_interval=5s");
    }

    private static final class Chosen {
        static final CitusCluster CLUSTER =
                PostgresChoice.url().map(CitusCluster::at).orElseGet(CitusCluster::inContainers);
    }
}
