package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** No default of the database or the role changes what the server does. The defaults are set before its first start. */
@Slow
class DatabaseDefaultsIT {

    /** Short, but not so short that a busy machine exceeds it with the statement that overrides it. */
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(400);

    private final TestDatabase database = TestPostgres.newDatabase();

    @Test
    void noFifoMessageIsLostIfTheDatabaseDefaultsToRepeatableRead() throws SQLException {
        Sql.setDefault(database, "default_transaction_isolation = 'repeatable read'");

        assertRacesAreSafe(database);
    }

    @Test
    void noFifoMessageIsLostIfTheRoleDefaultsToSerializable() throws SQLException {
        assertRacesAreSafe(Sql.withOwnRole(
                database, "default_transaction_isolation = serializable", "default_transaction_deferrable = on"));
    }

    private void assertRacesAreSafe(TestDatabase ofServers) throws SQLException {
        try (Node sender = Node.start(ofServers, Node.NO_TIMEOUTS);
                Node consumer = Node.start(ofServers, Node.NO_TIMEOUTS)) {
            FifoRace.assertNothingIsLost(database, sender, consumer);
        }
    }

    /** Stands for a crash and a race after each kind of write. {@link DurabilityIT} has the real crashes. */
    @Test
    void everyWriteIsReadCommittedAndSynchronous() {
        Sql.setDefault(database, "default_transaction_isolation = 'repeatable read'");
        Sql.setDefault(database, "synchronous_commit = off");
        try (Node node = Node.start(database)) {
            Sql.run(database, """
                    CREATE SCHEMA audit;
                    CREATE TABLE audit.write (target text, isolation text, synchronous_commit text);
                    CREATE FUNCTION audit.record() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                      INSERT INTO audit.write
                      VALUES (TG_TABLE_NAME, current_setting('transaction_isolation'), current_setting('synchronous_commit'));
                      RETURN NULL;
                    END $$
                    """);
            for (String table : Sql.run(database, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")) {
                Sql.run(
                        database,
                        "CREATE TRIGGER audit AFTER INSERT OR UPDATE OR DELETE ON " + table
                                + " FOR EACH ROW EXECUTE FUNCTION audit.record()");
            }

            Operations.prepare(node).run();

            assertThat(Sql.run(
                            database,
                            "SELECT DISTINCT concat_ws(', ', target, isolation, synchronous_commit) FROM audit.write"))
                    .contains("delivery, read committed, on", "queue, read committed, on")
                    .allMatch(write -> write.endsWith(", read committed, on"));
        }
    }

    @Test
    void defaultsForSyntaxAndOutputChangeNoResult() {
        TestDatabase ofServer = Sql.withOwnRole(
                database,
                "bytea_output = escape",
                "standard_conforming_strings = off",
                "backslash_quote = off",
                "array_nulls = off",
                "transform_null_equals = on",
                "quote_all_identifiers = on",
                "client_encoding = LATIN1",
                "DateStyle = 'German, DMY'",
                "IntervalStyle = sql_standard",
                "TimeZone = 'Pacific/Chatham'",
                "extra_float_digits = -15");
        // Results of statements that are prepared come in binary, which most of these defaults do not affect.
        try (Node node = Node.start(Sql.withParameter(ofServer, "prepareThreshold=0"))) {
            Operations.prepare(node).run();
        }
    }

    @Test
    void theSchemaIsCreatedDespiteAShortStatementTimeout() {
        Sql.run(database, """
                CREATE SCHEMA test;
                CREATE FUNCTION test.slow_down() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
                  PERFORM pg_sleep(%s) FROM pg_event_trigger_ddl_commands() WHERE object_identity = 'public.queue' LIMIT 1;
                END $$;
                CREATE EVENT TRIGGER slow_down ON ddl_command_end WHEN TAG IN ('CREATE TABLE') EXECUTE FUNCTION test.slow_down()
                """.formatted(longerThanTimeout()));

        try (Node node = Node.start(Sql.withOwnRole(database, shortTimeout("statement_timeout")))) {
            node.createQueue(SqsQueue.STANDARD).send("stored").receiveOne();
        }
    }

    /**
     * Requests first wait for a lock, then their transactions wait for the server, each for longer than the defaults
     * allow.
     */
    @Test
    void shortTimeoutsFailNoRequest() throws SQLException {
        TestDatabase ofServer = Sql.withOwnRole(
                database,
                shortTimeout("statement_timeout"),
                shortTimeout("lock_timeout"),
                shortTimeout("idle_in_transaction_session_timeout"),
                shortTimeout("transaction_timeout"));
        try (TcpProxy network = TcpProxy.to(ofServer);
                Node node = Node.start(network.route(ofServer), Node.NO_TIMEOUTS)) {
            Operations operations = Operations.prepare(node);

            Map<String, CompletableFuture<?>> started;
            try (HeldLock lock =
                    new HeldLock(database, "LOCK TABLE queue, topic, publication, delivery, fifo_delivery")) {
                started = operations.start();
                lock.awaitWaiter();
                outlastTimeouts();
                network.silenceOpenConnections();
            }
            outlastTimeouts();
            network.resume();

            assertThat(Operations.failures(started)).isEmpty();
        }
    }

    @Test
    void anIdleSessionTimeoutFailsNoRequest() {
        try (Node node = Node.start(Sql.withOwnRole(database, "idle_session_timeout = '2s'"))) {
            Operations.failures(Operations.prepare(node).start()); // fills the pool
            Operations operations = Operations.prepare(node);
            Sql.run(database, "SELECT pg_sleep(2.5)"); // the timeout follows the clock of PostgreSQL

            assertThat(Operations.failures(operations.start())).isEmpty();
        }
    }

    private static String shortTimeout(String setting) {
        return setting + " = " + SHORT_TIMEOUT.toMillis();
    }

    /** In seconds. */
    private static double longerThanTimeout() {
        return SHORT_TIMEOUT.toMillis() * 2 / 1000.0;
    }

    /** PostgreSQL's timeouts follow its own clock, which no test can move. */
    private void outlastTimeouts() {
        Sql.run(database, "SELECT pg_sleep(" + longerThanTimeout() + ")");
    }
}
