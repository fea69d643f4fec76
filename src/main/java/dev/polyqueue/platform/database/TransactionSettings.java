package dev.polyqueue.platform.database;

import dev.polyqueue.engine.database.DatabaseTimeouts;
import java.time.Duration;
import java.util.Locale;

/**
 * What every transaction sets for itself, so that no default of the database or the role changes its behaviour, and nothing stays
 * behind in a session that a connection pooler gives to somebody else.
 *
 * <p>One default is left alone: {@code default_transaction_read_only} is how operators and hosting services stop all writes.
 */
final class TransactionSettings {

    /** The number of statements in {@link #sql}, each of which has a result. */
    static final int STATEMENTS = 2;

    // READ COMMITTED: a statement must see what was committed while the one before it waited for a lock.
    // The planner's choices are pinned because the statistics of queue tables are always out of date.
    // Stricter values of synchronous_commit stay. PostgreSQL has transaction_timeout from version 17 on.
    private static final String SQL = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            SELECT set_config('statement_timeout', ?, true),
              set_config('lock_timeout', '%d', true),
              set_config('idle_in_transaction_session_timeout', '%d', true),
              CASE WHEN current_setting('transaction_timeout', true) <> '0' THEN set_config('transaction_timeout', '0', true) END,
              CASE WHEN current_setting('synchronous_commit') = 'off' THEN set_config('synchronous_commit', 'on', true) END,
              set_config('bytea_output', 'hex', true),
              set_config('plan_cache_mode', 'force_generic_plan', true),
              set_config('enable_indexscan', 'on', true),
              set_config('enable_indexonlyscan', 'on', true),
              set_config('enable_tidscan', 'on', true),
              set_config('enable_nestloop', 'on', true),
              set_config('enable_seqscan', 'off', true),
              set_config('enable_bitmapscan', 'off', true),
              set_config('enable_hashjoin', 'off', true),
              set_config('enable_mergejoin', 'off', true),
              set_config('enable_material', 'off', true),
              set_config('jit', 'off', true)""";

    private final String sql;
    private final Duration statementTimeout;

    TransactionSettings(DatabaseTimeouts timeouts) {
        this.sql = String.format(
                Locale.ROOT,
                SQL,
                timeouts.lock().toMillis(),
                timeouts.idleTransaction().toMillis());
        this.statementTimeout = timeouts.request();
    }

    /** The statements. Their only parameter is the statement timeout in milliseconds, as a text. */
    String sql() {
        return sql;
    }

    /** For transactions that declare no timeout of their own. */
    Duration statementTimeout() {
        return statementTimeout;
    }
}
