package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.Outage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Wraps a borrowed connection of {@link SupervisedDataSource}: sends the {@link TransactionSettings} with each
 * transaction's first statement, has the {@link DatabaseFence} check the result, and records the deadline of each call
 * for the watchdog.
 */
final class SupervisedConnection implements InvocationHandler {

    /**
     * Extra time that lets the database report its own statement timeout first, which proves that nothing was
     * committed.
     */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final String TRANSACTION_RESOLUTION_UNKNOWN = "08007";

    @FunctionalInterface
    private interface Call {
        @Nullable
        Object run() throws Throwable;
    }

    private final Connection target;
    private final TransactionSettings settings;
    private final DatabaseFence.Check check;
    private final Consumer<SupervisedConnection> onClose;
    private final boolean transactionRequired;
    private boolean settingsSent;
    private boolean readsSnapshot;

    /** The running call's deadline, in terms of {@link System#nanoTime}; null between calls. */
    private volatile @Nullable Long deadline;

    private volatile long callStart;

    SupervisedConnection(
            Connection target,
            TransactionSettings settings,
            DatabaseFence.Check check,
            boolean transactionRequired,
            Consumer<SupervisedConnection> onClose) {
        this.transactionRequired = transactionRequired;
        this.target = target;
        this.settings = settings;
        this.check = check;
        this.onClose = onClose;
    }

    Connection proxy() {
        return (Connection) proxy(Connection.class, this);
    }

    boolean isOverdue() {
        Long until = deadline;
        return until != null && System.nanoTime() - until > 0;
    }

    /** Whether a call has been running for longer than this. */
    boolean hasWaited(Duration time) {
        return deadline != null && System.nanoTime() - callStart > time.toNanos();
    }

    /** Whether the running call has more time left than the default timeout would allow. */
    boolean isInLongCall() {
        Long until = deadline;
        return until != null
                && until - System.nanoTime()
                        > settings.statementTimeout().plus(GRACE).toNanos();
    }

    /** Closes the socket, which makes the running call fail. */
    void abort() {
        try {
            target.abort(Runnable::run);
        } catch (SQLException _) {
            // The call has ended meanwhile.
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "prepareStatement", "prepareCall", "createStatement" -> statement(method, arguments);
            // The driver would change the session, which a connection pooler passes to other clients
            case "setTransactionIsolation" -> {
                readsSnapshot = (int) arguments[0] == Connection.TRANSACTION_REPEATABLE_READ;
                yield null;
            }
            case "getTransactionIsolation" ->
                readsSnapshot ? Connection.TRANSACTION_REPEATABLE_READ : Connection.TRANSACTION_READ_COMMITTED;
            case "commit" -> {
                if (settingsSent) {
                    beforeCommit();
                }
                settingsSent = false;
                supervise(settings.statementTimeout(), () -> forward(target, method, arguments));
                requireCommitOnAllNodes();
                yield null;
            }
            case "rollback" -> {
                settingsSent &=
                        method.getParameterCount() > 0; // a rollback to a savepoint does not end the transaction
                yield supervise(settings.statementTimeout(), () -> forward(target, method, arguments));
            }
            case "close" -> {
                try {
                    yield supervise(settings.statementTimeout(), () -> forward(target, method, arguments));
                } finally {
                    onClose.accept(this);
                }
            }
            default -> forward(target, method, arguments);
        };
    }

    private void beforeCommit() throws Throwable {
        String sql = settings.beforeCommit();
        if (sql != null && !target.isReadOnly()) {
            try (PreparedStatement statement = target.prepareStatement(sql)) {
                supervise(settings.statementTimeout(), statement::execute);
            }
        }
    }

    /**
     * Fails the commit if a Citus worker missed its second phase. Citus only warns about that and completes the commit
     * later. Until then the worker shows the old rows, so deleting a message just received would find nothing and
     * report success, and the message would come back. The caller must therefore not see the transaction's result.
     */
    private void requireCommitOnAllNodes() throws SQLException {
        SQLWarning first = target.getWarnings();
        target.clearWarnings();
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (Outage.isIncompleteCommit(warning)) {
                throw new SQLException(warning.getMessage(), TRANSACTION_RESOLUTION_UNKNOWN);
            }
        }
    }

    private Object statement(Method method, Object[] arguments) throws Throwable {
        boolean inTransaction = !target.getAutoCommit();
        if (!inTransaction && transactionRequired) {
            throw new IllegalTransactionStateException("Statements must run in a transaction");
        }
        if (inTransaction && !settingsSent && method.getName().equals("prepareStatement") && arguments.length == 1) {
            Statement both = target.prepareStatement(settingsSql() + ";\n" + arguments[0]);
            return proxy(PreparedStatement.class, new SupervisedStatement(both, true));
        }
        if (inTransaction && !settingsSent) {
            try (PreparedStatement alone = target.prepareStatement(settingsSql())) {
                executeWithSettings(alone, settings.statementTimeout());
            }
        }
        Statement statement = (Statement) Objects.requireNonNull(forward(target, method, arguments));
        return proxy(method.getReturnType(), new SupervisedStatement(statement, false));
    }

    private String settingsSql() {
        return readsSnapshot ? settings.snapshotSql() : settings.sql();
    }

    /** Leaves the statement at the last result of the settings. */
    private void executeWithSettings(PreparedStatement statement, Duration timeout) throws Throwable {
        statement.setString(1, Long.toString(timeout.toMillis()));
        supervise(timeout, statement::execute);
        for (int i = 1; i < settings.statements(); i++) {
            statement.getMoreResults();
        }
        ResultSet row = statement.getResultSet();
        row.next();
        check.verify(row.getString("identity"));
        settingsSent = true;
    }

    private @Nullable Object supervise(Duration timeout, Call call) throws Throwable {
        callStart = System.nanoTime();
        deadline = callStart + timeout.toNanos() + GRACE.toNanos();
        try {
            return call.run();
        } finally {
            deadline = null;
        }
    }

    private static Object proxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(SupervisedConnection.class.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private static @Nullable Object forward(Object to, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(to, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** Wraps a statement. If the settings are prepended to the caller's SQL, it hides their parameter and results. */
    private final class SupervisedStatement implements InvocationHandler {

        private final Statement statement;
        private final boolean carriesSettings;
        private Duration timeout = settings.statementTimeout();

        SupervisedStatement(Statement statement, boolean carriesSettings) {
            this.statement = statement;
            this.carriesSettings = carriesSettings;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            String name = method.getName();
            if (name.startsWith("execute")) {
                return carriesSettings
                        ? execute(name)
                        : supervise(timeout, () -> forward(statement, method, arguments));
            }
            if (name.equals("setQueryTimeout")) {
                // Set by @Transactional(timeout). Not passed to the driver, whose cancel request could hang too.
                timeout = Duration.ofSeconds((int) arguments[0]);
                if (!settingsSent) { // Ping first, so that a dead connection does not get the longer timeout
                    supervise(settings.statementTimeout(), () -> target.isValid(0));
                }
                return null;
            }
            if (carriesSettings && name.startsWith("set") && method.getDeclaringClass() == PreparedStatement.class) {
                arguments[0] = (int) arguments[0] + 1;
            }
            return switch (name) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> forward(statement, method, arguments);
            };
        }

        private Object execute(String method) throws Throwable {
            executeWithSettings((PreparedStatement) statement, timeout);
            boolean hasRows = statement.getMoreResults();
            return switch (method) {
                case "execute" -> hasRows;
                case "executeQuery" -> statement.getResultSet();
                case "executeUpdate" -> statement.getUpdateCount();
                default -> throw new UnsupportedOperationException(method + " cannot begin a transaction");
            };
        }
    }
}
