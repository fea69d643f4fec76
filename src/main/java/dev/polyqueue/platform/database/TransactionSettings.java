package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.AnyNode;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What every transaction sets for itself, so that no default of the database or the role changes its behaviour, and nothing stays
 * behind in a session that a connection pooler gives to somebody else.
 *
 * <p>One default is left alone: {@code default_transaction_read_only} is how operators and hosting services stop all writes.
 */
final class TransactionSettings {

    // READ COMMITTED: a statement must see what was committed while the one before it waited for a lock.
    // Stricter values of synchronous_commit stay, except on Citus.
    // PostgreSQL has transaction_timeout from version 17 on.
    private static final String ISOLATION = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";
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
     * Citus commits in one phase if only one worker has written, even if the coordinator has changed ordinary tables too. A crash could
     * then keep one half. Any write to a table that Citus manages on the coordinator makes it use two.
     */
    private static final String IN_TWO_PHASES = """
            DO $$ BEGIN
              IF pg_current_xact_id_if_assigned() IS NOT NULL THEN
                DELETE FROM coordinator_write;
              END IF;
            END $$""";

    /** A busy node may need so long for a new connection. */
    private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private record Setting(String name, Object value) {}

    private final String sql;
    private final int statements;
    private final @Nullable String beforeCommit;
    private final Duration statementTimeout;

    /**
     * @param everywhere for all nodes of a Citus cluster, which passes on {@code SET LOCAL} but not {@code set_config}
     * @param here for the node that the connection leads to
     */
    private TransactionSettings(
            DatabaseTimeouts timeouts, List<Setting> everywhere, List<Setting> here, @Nullable String beforeCommit) {
        this.beforeCommit = beforeCommit;
        List<String> all = new ArrayList<>(List.of(ISOLATION));
        everywhere.forEach(setting -> all.add("SET LOCAL " + setting.name() + " = '" + setting.value() + "'"));
        StringBuilder select = new StringBuilder(SELECT);
        Stream.concat(
                        Stream.of(
                                new Setting(
                                        "idle_in_transaction_session_timeout",
                                        timeouts.idleTransaction().toMillis()),
                                new Setting("bytea_output", "hex")),
                        here.stream())
                .forEach(setting ->
                        select.append(",\n  set_config('" + setting.name() + "', '" + setting.value() + "', true)"));
        all.add(select.toString());
        this.sql = String.join(";\n", all);
        this.statements = all.size();
        this.statementTimeout = timeouts.request();
    }

    /** For one PostgreSQL server. */
    static TransactionSettings plain(DatabaseTimeouts timeouts) {
        List<Setting> here = new ArrayList<>(PLANNER);
        here.add(new Setting("lock_timeout", timeouts.lock().toMillis()));
        here.add(new Setting("plan_cache_mode", "force_generic_plan"));
        return new TransactionSettings(timeouts, List.of(), here, null);
    }

    /**
     * For the transactions of {@link AnyNode}, which are short.
     *
     * @param version the major version of PostgreSQL
     */
    static TransactionSettings anyNode(DatabaseTimeouts timeouts, int version) {
        return citus(timeouts, timeouts.request(), version, null);
    }

    /** For all other transactions on Citus. */
    static TransactionSettings coordinator(DatabaseTimeouts timeouts, int version) {
        Duration longest = timeouts.request().plusSeconds(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        return citus(timeouts, longest, version, IN_TWO_PHASES);
    }

    /**
     * The node that the connection leads to enforces the timeouts of statements and of a silent server. The other nodes are idle
     * while a transaction works elsewhere, so theirs only free the locks of a node that has gone silent.
     *
     * @param longest how long a transaction may take
     */
    private static TransactionSettings citus(
            DatabaseTimeouts timeouts, Duration longest, int version, @Nullable String beforeCommit) {
        long silentNode = longest.plus(timeouts.idleTransaction()).toMillis();
        List<Setting> everywhere = new ArrayList<>(List.of(
                new Setting("citus.propagate_set_commands", "local"),
                new Setting("statement_timeout", silentNode),
                new Setting("idle_in_transaction_session_timeout", silentNode),
                new Setting("lock_timeout", timeouts.lock().toMillis()),
                new Setting("synchronous_commit", "on")));
        if (version >= 17) {
            everywhere.add(new Setting("transaction_timeout", 0));
        }
        everywhere.addAll(PLANNER);
        // Citus needs the values of parameters to choose a shard. With one connection to each other node for each of
        // ours, their number is known. Only a warning tells of a commit that a worker has missed.
        List<Setting> here = List.of(
                new Setting("client_min_messages", "warning"),
                new Setting("plan_cache_mode", "force_custom_plan"),
                new Setting("citus.max_adaptive_executor_pool_size", 1),
                new Setting(
                        "citus.node_connection_timeout",
                        Math.max(
                                MIN_CONNECT_TIMEOUT.toMillis(),
                                timeouts.request().toMillis() / 5)));
        return new TransactionSettings(timeouts, everywhere, here, beforeCommit);
    }

    /** The statements. Their only parameter is the statement timeout in milliseconds, as a text. */
    String sql() {
        return sql;
    }

    /** The number of statements in {@link #sql}, each of which has a result. */
    int statements() {
        return statements;
    }

    /** The last statement of a transaction that may have written; null if there is none. */
    @Nullable
    String beforeCommit() {
        return beforeCommit;
    }

    /** For transactions that declare no timeout of their own. */
    Duration statementTimeout() {
        return statementTimeout;
    }
}
