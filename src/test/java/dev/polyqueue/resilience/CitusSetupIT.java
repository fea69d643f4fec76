package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.platform.database.CommandSettings;
import dev.polyqueue.platform.database.DatabaseCommands;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import software.amazon.awssdk.services.sqs.model.Message;

/** The ways in which operators set up a Citus cluster, right and wrong. */
@Slow
class CitusSetupIT {

    private CitusCluster citus;

    @BeforeEach
    void needsCitus() {
        citus = CitusCluster.get();
    }

    @Test
    void aDatabaseInUseGetsCitusAndLosesNothing() {
        TestDatabase database = citus.newPlainDatabase();
        try (Node old = Node.start(database)) {
            SqsQueue fifo = old.createQueue(SqsQueue.FIFO).send("first").send("second");
            SqsQueue held = old.createQueue(SqsQueue.STANDARD).send("in flight");
            Message inFlight = held.receiveOne();
            SqsQueue busy = old.createQueue(SqsQueue.STANDARD);
            Ledger ledger = new Ledger();

            try (ContinuousLoad load = ContinuousLoad.start(old.sqs(), busy.url(), ledger)) {
                await().until(() -> ledger.deletions() > 10);
                citus.install(database, citus.workers());
                try (Node next = Node.start(database, nodes(citus.workers()))) {
                    await().until(() -> old.server().bean(Distribution.class).citus());
                    int before = ledger.deletions();
                    await("the old server to go on").until(() -> ledger.deletions() > before + 10);
                    assertThat(fifo.through(next.sqs()).receive())
                            .extracting(Message::body)
                            .containsExactly("first", "second");
                    assertThat(held.size()).isOne();
                    held.through(next.sqs()).delete(inFlight);
                }
            }

            assertThat(citus.workerOf(database, busy.name())).isIn(citus.workers());
            assertThat(held.size()).isZero();
            ledger.balance(Drain.all(old.sqs(), busy.url()));
        }
    }

    /** The tables are then as a dump of the cluster restores them. */
    @Test
    void tablesThatAreNoLongerDistributedAreDistributedAgain() {
        TestDatabase database = citus.newDatabase();
        SqsQueue queue;
        try (Node node = Node.start(database)) {
            queue = node.createQueue(SqsQueue.STANDARD).send("kept");
        }
        database.jdbc()
                .queryForList("SELECT logicalrelid::text FROM pg_dist_partition", String.class)
                .forEach(table -> Sql.run(database, "SELECT undistribute_table('" + table + "')"));

        try (Node node = Node.start(database, nodes(citus.workers()))) {
            assertThat(queue.through(node.sqs()).receiveOne().body()).isEqualTo("kept");
        }
    }

    @Test
    void aBackupNeedsStoppedServersAndRestoresIntoACluster(@TempDir Path directory) {
        TestDatabase source = citus.newDatabase();
        TestDatabase target = citus.newDatabase();
        Path file = directory.resolve("cluster.backup");
        SqsQueue standard;
        SqsQueue fifo;
        try (DatabaseCommands backup = commandsOn(source);
                DatabaseCommands restore = commandsOn(target);
                Progress progress = new Progress(new PrintWriter(Writer.nullWriter()))) {
            try (Node node = Node.start(source)) {
                standard = node.createQueue(SqsQueue.STANDARD).send("kept");
                fifo = node.createQueue(SqsQueue.FIFO).send("first").send("second");
                assertThatThrownBy(() -> backup.backup(file, progress)).hasMessageContaining("servers are running");
            }
            backup.backup(file, progress);
            restore.restore(file, progress);
        }

        try (Node node = Node.start(target, nodes(citus.workers()))) {
            assertThat(standard.through(node.sqs()).receiveOne().body()).isEqualTo("kept");
            assertThat(fifo.through(node.sqs()).receive())
                    .extracting(Message::body)
                    .containsExactly("first", "second");
        }
        assertThat(citus.workerOf(target, standard.name())).isIn(citus.workers());
    }

    private static DatabaseCommands commandsOn(TestDatabase database) {
        return new DatabaseCommands(CommandSettings.settings(database));
    }

    @Test
    void anOrdinaryRoleWorksRegardlessOfItsDefaultsOnTheWorkers() {
        TestDatabase admin = citus.newDatabase();
        String role = admin.name();
        Sql.run(admin, "CREATE ROLE " + role + " LOGIN PASSWORD 'secret'");
        Sql.run(admin, "GRANT USAGE, CREATE ON SCHEMA public TO " + role);
        for (CitusCluster.Node worker : citus.workers()) {
            for (String setting : List.of("synchronous_commit = off", "enable_indexscan = off", "lock_timeout = 1")) {
                Sql.run(
                        citus.on(worker, role),
                        "SET citus.enable_ddl_propagation = off; ALTER ROLE " + role + " SET " + setting);
            }
        }
        TestDatabase database = new TestDatabase(role, admin.url(), role, "secret");

        try (Node node = Node.start(database, nodes(citus.workers()))) {
            List<SqsQueue> queues = IntStream.range(0, 8)
                    .mapToObj(i -> node.createQueue(i % 2 == 0 ? SqsQueue.STANDARD : SqsQueue.FIFO))
                    .toList();
            queues.forEach(
                    queue -> assertThat(queue.send("kept").receiveOne().body()).isEqualTo("kept"));

            assertThat(settingsOnAShard(node.server()))
                    .containsEntry("synchronous_commit", "on")
                    .containsEntry("enable_indexscan", "on")
                    .containsEntry("lock_timeout", "300ms")
                    .containsEntry(
                            "port",
                            Integer.toString(
                                    citus.workerOf(admin, queues.get(0).name()).port()));
            assertThat(node.admin().metrics()).contains("hikaricp_connections_max{pool=\"polyqueue-node-1\"}");
            Long rows = admin.jdbc().queryForObject("SELECT count(*) FROM fifo_delivery", Long.class);
            await("the statistics of the workers")
                    .untilAsserted(() -> assertThat(node.admin().get("/server").get("tables"))
                            .filteredOn(table -> table.get("name").asString().equals("fifo_delivery"))
                            .singleElement()
                            .satisfies(table ->
                                    assertThat(table.get("live").asLong()).isEqualTo(rows)));
        }
    }

    /** Citus evaluates a function where the row is, if it takes one of its columns. */
    private static Map<String, Object> settingsOnAShard(TestServer server) {
        JdbcClient jdbc = server.bean(JdbcClient.class);
        return server.bean(TransactionRunner.class)
                .call(() -> jdbc.sql("""
                        SELECT current_setting('synchronous_commit' || here) AS synchronous_commit,
                          current_setting('enable_indexscan' || here) AS enable_indexscan,
                          current_setting('lock_timeout' || here) AS lock_timeout, current_setting('port' || here) AS port
                        FROM active_consumer_group, left(queue_id::text, 0) AS here WHERE queue_id = ? LIMIT 1
                        """)
                        .param(jdbc.sql("SELECT min(id) FROM queue")
                                .query(Long.class)
                                .single())
                        .query()
                        .singleRow());
    }

    @Test
    void aFrozenTransactionOnAWorkerIsEndedButNotOneThatWaitsForAWorker() throws SQLException {
        TestDatabase database = citus.newDatabase();
        try (TestServer server = TestServer.on(database, "polyqueue.database.idle-transaction-timeout=1s");
                Connection frozen = asAServer(citus.on(citus.workers().get(0), database.name()));
                Connection waiting = asAServer(database);
                Connection holder = database.connect()) {
            String change = "UPDATE active_consumer_group SET queue_version = 0 WHERE queue_id = 0";
            Sql.run(holder, "INSERT INTO active_consumer_group VALUES (0, 0, 0)");
            holder.setAutoCommit(false);
            Sql.run(holder, change);
            CompletableFuture<Integer> changed =
                    Background.call(() -> JdbcClient.create(new SingleConnectionDataSource(waiting, true))
                            .sql(change)
                            .update());
            Sql.awaitBackend(
                    database, "query = '" + change + "' AND state = 'active' AND query_start < now() - interval '4s'");
            frozen.setAutoCommit(false);
            String pid = Sql.run(frozen, "SELECT pg_backend_pid()").get(0);

            await("the frozen transaction to end")
                    .until(() -> Sql.backends(citus.on(citus.workers().get(0), database.name()), "pid = " + pid)
                            .isEmpty());
            holder.commit();
            assertThat(Background.result("the waiting change", changed)).isPositive();
        }
    }

    private static Connection asAServer(TestDatabase database) throws SQLException {
        return Sql.withParameter(database, "ApplicationName=polyqueue").connect();
    }

    @Test
    void aServerRefusesAWorkerAsItsDatabaseAndNodesFromAnotherCluster() {
        CitusCluster.Node member = citus.workers().get(0);
        CitusCluster.Node stranger = citus.workers().get(1);
        TestDatabase database = citus.newPlainDatabase();
        assertRefused(database, nodes(List.of(member)), "does not have the citus extension");

        citus.install(database, List.of(member));
        assertRefused(citus.on(member, database.name()), nodes(List.of()), "is a Citus worker");
        assertRefused(
                database,
                nodes(List.of(member, stranger)),
                stranger.address() + " in POLYQUEUE_DATABASE_NODES refused");

        Sql.run(citus.on(stranger, "postgres"), "CREATE DATABASE " + database.name());
        assertRefused(database, nodes(List.of(member, stranger)), "is not in the Citus cluster");
        assertRefused(database, "polyqueue.database.nodes=postgres://worker", "must list hosts with optional ports");
    }

    @Test
    void aNodeThatIsDownDoesNotPreventStartup() {
        String nodes = nodes(citus.workers().subList(0, 1)) + ",127.0.0.1:" + ServerProcess.freePort();
        try (Node node = Node.start(citus.newDatabase(), nodes)) {
            assertThat(node.createQueue(SqsQueue.STANDARD).send("sent").size()).isOne();
        }
    }

    private static void assertRefused(TestDatabase database, String property, String reason) {
        assertThatThrownBy(() -> TestServer.on(database, property).close()).hasStackTraceContaining(reason);
    }

    private static String nodes(List<CitusCluster.Node> nodes) {
        return "polyqueue.database.nodes=" + CitusCluster.addresses(nodes);
    }
}
