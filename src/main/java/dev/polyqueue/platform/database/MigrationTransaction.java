package dev.polyqueue.platform.database;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs a whole Flyway migration in one transaction. On its own, Flyway uses many, is subject to the timeouts of the
 * database or role, and leaves its search path and role behind in a connection pooler's sessions.
 */
final class MigrationTransaction {

    // Sets the migration's timeouts. The separate application name keeps other servers from terminating it as a frozen
    // transaction.
    private static final String BEGIN = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            %2$s
            SET LOCAL statement_timeout = %1$d;
            SET LOCAL lock_timeout = 0;
            SET LOCAL application_name = 'polyqueue migration';
            SET LOCAL idle_in_transaction_session_timeout = %1$d
            """;

    /** The setting exists only since PostgreSQL 17. */
    private static final String NO_TRANSACTION_TIMEOUT =
            "SELECT set_config(name, '0', true) FROM pg_settings WHERE name = 'transaction_timeout'";

    static final String ON_ALL_NODES = "SET LOCAL citus.propagate_set_commands = local;";

    /** Citus cannot create a function after it has changed a table over several connections to a node. */
    private static final String ON_CITUS = "SET LOCAL citus.multi_shard_modify_mode = sequential;" + ON_ALL_NODES;

    private static final String END = "RESET search_path; RESET ROLE";
    private static final Set<String> IGNORED_CALLS = Set.of("commit", "setAutoCommit");

    private MigrationTransaction() {}

    /**
     * @param timeout the limit for each statement, and for each pause between statements
     * @param citus whether the Citus extension is installed
     * @param migration receives a data source whose connections all join the transaction
     */
    static void run(Connection connection, Duration timeout, boolean citus, Consumer<DataSource> migration)
            throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
        DataSource dataSource = new SingleConnectionDataSource(connection, true);
        JdbcClient jdbc = JdbcClient.create(dataSource);
        new TransactionTemplate(new DataSourceTransactionManager(dataSource)).executeWithoutResult(_ -> {
            jdbc.sql(String.format(Locale.ROOT, BEGIN, timeout.toMillis(), citus ? ON_CITUS : ""))
                    .update();
            jdbc.sql(NO_TRANSACTION_TIMEOUT).query(_ -> {});
            migration.accept(new SingleConnectionDataSource(withoutCommits(connection), true));
            jdbc.sql(END).update();
        });
    }

    private static Connection withoutCommits(Connection connection) {
        return (Connection) Proxy.newProxyInstance(
                MigrationTransaction.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (_, method, arguments) -> IGNORED_CALLS.contains(method.getName())
                        ? null
                        : AopUtils.invokeJoinpointUsingReflection(connection, method, arguments));
    }
}
