package dev.polyqueue.platform.database;

import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL settings that every transaction applies locally. This keeps database and role defaults from changing
 * its behaviour, and leaves nothing behind in a session that a connection pooler passes to another client.
 *
 * <p>{@code default_transaction_read_only} is left alone, because operators and hosting services use it to stop all
 * writes.
 */
final class TransactionSettings {

    // A statement must see the rows that were committed while the previous statement waited for a lock.
    private static final String ISOLATION = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ";
    private static final String SELECT = """
            SELECT set_config('statement_timeout', ?, true),
              CASE WHEN current_setting('transaction_timeout', true) <> '0' THEN set_config('transaction_timeout', '0', true) END,
              CASE WHEN current_setting('synchronous_commit') = 'off' THEN set_config('synchronous_commit', 'on', true) END""";

    /** The planner's choices are pinned because the statistics of queue tables are always out of date. */
    private static final List<Setting> PLANNER = List.of(
            new Setting("enable_indexscan", "on"),
            new Setting("enable_indexonlyscan", "on"),
            new Setting("enable_tidscan", "on"),
            new Setting("enable_nestloop", "on"),
            new Setting("enable_seqscan", "off"),
            new Setting("enable_bitmapscan", "off"),
            new Setting("enable_hashjoin", "off"),
            new Setting("enable_mergejoin", "off"),
            new Setting("enable_material", "off"),
            new Setting("jit", "off"));

    /**
     * Forces a two-phase commit. Citus commits in one phase if only one worker has written, even if the coordinator has
     * changed ordinary tables too, so a crash could keep half of the transaction. Any write to a Citus-managed table on
     * the coordinator prevents that.
     */
    private static final String FORCE_TWO_PHASE_COMMIT = """
            DO $$ BEGIN
              IF pg_current_xact_id_if_assigned() IS NOT NULL THEN
                DELETE FROM coordinator_write;
              END IF;
            END $$""";

    /** A busy node may take this long to accept a connection. */
    private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private record Setting(String name, Object value) {}

    private final String sql;
    private final int statements;
    private final @Nullable String beforeCommit;
    private final Duration statementTimeout;

    /**
     * @param allNodes the settings for all Citus nodes; Citus propagates {@code SET LOCAL} but not {@code set_config}
     * @param connectedNode the settings for the connected node only
     */
    private TransactionSettings(
            DatabaseTimeouts timeouts,
            List<Setting> allNodes,
            List<Setting> connectedNode,
            @Nullable String beforeCommit) {
        this.beforeCommit = beforeCommit;
        List<String> all = new ArrayList<>(List.of(ISOLATION));
        allNodes.forEach(setting -> all.add("SET LOCAL " + setting.name() + " = '" + setting.value() + "'"));
        StringBuilder select = new StringBuilder(SELECT);
        Stream.concat(
                        Stream.of(
                                new Setting(
                                        "idle_in_transaction_session_timeout",
                                        timeouts.idleTransaction().toMillis()),
                                new Setting("bytea_output", "hex")),
                        connectedNode.stream())
                .forEach(setting ->
                        select.append(",\n  set_config('" + setting.name() + "', '" + setting.value() + "', true)"));
        all.add(select + ",\n  " + DatabaseFence.IDENTITY + " AS identity");
        this.sql = String.join(";\n", all);
        this.statements = all.size();
        this.statementTimeout = timeouts.request();
    }

    /** The settings for PostgreSQL without Citus. */
    static TransactionSettings plain(DatabaseTimeouts timeouts) {
        List<Setting> connectedNode = new ArrayList<>(PLANNER);
        connectedNode.add(new Setting("lock_timeout", timeouts.lock().toMillis()));
        connectedNode.add(new Setting("plan_cache_mode", "force_generic_plan"));
        return new TransactionSettings(timeouts, List.of(), connectedNode, null);
    }

    /**
     * The settings for the short transactions of {@link AnyNode}.
     *
     * @param version the major version of PostgreSQL
     */
    static TransactionSettings anyNode(DatabaseTimeouts timeouts, int version) {
        return citus(timeouts, timeouts.request(), version, null);
    }

    /** The settings for all other transactions on Citus. */
    static TransactionSettings coordinator(DatabaseTimeouts timeouts, int version) {
        Duration longest = timeouts.request().plusSeconds(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        return citus(timeouts, longest, version, FORCE_TWO_PHASE_COMMIT);
    }

    /**
     * The connected node enforces the statement timeout and the idle transaction timeout. The other nodes sit idle
     * while the transaction works elsewhere, so they get longer timeouts, which only release locks if the connected
     * node goes silent.
     *
     * @param longest the maximum duration of a transaction
     */
    private static TransactionSettings citus(
            DatabaseTimeouts timeouts, Duration longest, int version, @Nullable String beforeCommit) {
        long remoteTimeout = longest.plus(timeouts.idleTransaction()).toMillis();
        List<Setting> allNodes = new ArrayList<>(List.of(
                new Setting("citus.propagate_set_commands", "local"),
                new Setting("statement_timeout", remoteTimeout),
                new Setting("idle_in_transaction_session_timeout", remoteTimeout),
                new Setting("lock_timeout", timeouts.lock().toMillis()),
                new Setting("synchronous_commit", "on")));
        if (version >= 17) {
            allNodes.add(new Setting("transaction_timeout", 0));
        }
        allNodes.addAll(PLANNER);
        // Custom plans: Citus needs the parameter values to choose a shard. Pool size 1: each of our connections opens
        // at most one to each other node. Warnings: they are the only sign that a worker has missed a commit.
        List<Setting> connectedNode = List.of(
                new Setting("client_min_messages", "warning"),
                new Setting("plan_cache_mode", "force_custom_plan"),
                new Setting("citus.max_adaptive_executor_pool_size", 1),
                new Setting(
                        "citus.node_connection_timeout",
                        Math.max(
                                MIN_CONNECT_TIMEOUT.toMillis(),
                                timeouts.request().toMillis() / 5)));
        return new TransactionSettings(timeouts, allNodes, connectedNode, beforeCommit);
    }

    /** The SQL that applies the settings. Its only parameter is the statement timeout in milliseconds, as a string. */
    String sql() {
        return sql;
    }

    /** Like {@link #sql}, for a transaction that reads from one snapshot. */
    String snapshotSql() {
        return sql.replace(ISOLATION, SNAPSHOT);
    }

    /**
     * The number of statements in {@link #sql}. Each has a result, and the last one has the column {@code identity}.
     */
    int statements() {
        return statements;
    }

    /** The statement to run before committing a transaction that may have written; null if there is none. */
    @Nullable
    String beforeCommit() {
        return beforeCommit;
    }

    /** The timeout for transactions that declare none. */
    Duration statementTimeout() {
        return statementTimeout;
    }
}
