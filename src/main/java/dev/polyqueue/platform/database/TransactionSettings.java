package dev.polyqueue.platform.database;

import dev.polyqueue.engine.database.DatabaseTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What every transaction sets for itself, so that no default of the database or the role changes its behaviour, and nothing stays
 * behind in a session that a connection pooler gives to somebody else.
 *
 * <p>One default is left alone: {@code default_transaction_read_only} is how operators and hosting services stop all writes.
 */
final class TransactionSettings {

    // READ COMMITTED: a statement must see what was committed while the one before it waited for a lock.
    // Stricter values of synchronous_commit stay. PostgreSQL has transaction_timeout from version 17 on.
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

    private record Setting(String name, Object value) {}

    private final String sql;
    private final int statements;
    private final Duration statementTimeout;

    /**
     * @param everywhere for all nodes of a Citus cluster, which passes on {@code SET LOCAL} but not {@code set_config}
     * @param here for the node that the connection leads to
     */
    private TransactionSettings(DatabaseTimeouts timeouts, List<Setting> everywhere, List<Setting> here) {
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
        return new TransactionSettings(timeouts, List.of(), here);
    }

    /**
     * For a node of a Citus cluster. That node enforces the timeouts of statements and of a silent server. The other nodes are idle
     * while a transaction works elsewhere, so theirs only free the locks of a node that has gone silent.
     *
     * @param longest how long a transaction may take
     * @param version the major version of PostgreSQL
     */
    static TransactionSettings citus(DatabaseTimeouts timeouts, Duration longest, int version) {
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
        // ours, their number is known.
        List<Setting> here = List.of(
                new Setting("plan_cache_mode", "force_custom_plan"),
                new Setting("citus.max_adaptive_executor_pool_size", 1));
        return new TransactionSettings(timeouts, everywhere, here);
    }

    /** The statements. Their only parameter is the statement timeout in milliseconds, as a text. */
    String sql() {
        return sql;
    }

    /** The number of statements in {@link #sql}, each of which has a result. */
    int statements() {
        return statements;
    }

    /** For transactions that declare no timeout of their own. */
    Duration statementTimeout() {
        return statementTimeout;
    }
}
