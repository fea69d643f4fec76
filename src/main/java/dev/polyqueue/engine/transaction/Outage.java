package dev.polyqueue.engine.transaction;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A reason why the database fails a correct statement. Only this class interprets the error codes of outages. */
public enum Outage {
    UNREACHABLE("The database cannot be reached", "Requests will succeed again as soon as it responds"),
    WORKER_UNREACHABLE(
            "A Citus worker cannot be reached",
            "Its queues will work again as soon as it responds. Other queues are not affected"),
    DISK_FULL(
            "The database is out of disk space",
            "Sends are rejected until space is available. Free up space on PostgreSQL's disk (for the"
                    + " bundled PostgreSQL, the disk that holds POLYQUEUE_DATA_DIR)"),
    OUT_OF_MEMORY(
            "The database is out of memory", "Give the PostgreSQL server more memory, or lower its memory settings"),
    TOO_MANY_CONNECTIONS(
            "The database has reached its connection limit",
            "Raise PostgreSQL's max_connections to at least 25 per Polyqueue server"),
    READ_ONLY(
            "The database is read-only",
            "Point POLYQUEUE_DATABASE_URL at the primary server, or promote this standby. If it is"
                    + " already the primary, turn off default_transaction_read_only"),
    LOGIN_REFUSED(
            "The database rejected the login",
            "Check POLYQUEUE_DATABASE_URL and POLYQUEUE_DATABASE_USER, and that PostgreSQL allows this connection"),
    PASSWORD_REFUSED(
            "The database rejected the password",
            "Check POLYQUEUE_DATABASE_URL, POLYQUEUE_DATABASE_USER and POLYQUEUE_DATABASE_PASSWORD or its file"),
    PERMISSION_MISSING(
            "The database user is missing a permission",
            "Grant the permission, or make POLYQUEUE_DATABASE_USER the owner of the tables"),
    PREPARED_STATEMENTS_LOST(
            "The connection pooler in front of the database does not support prepared statements",
            "Add the parameter prepareThreshold=0 to POLYQUEUE_DATABASE_URL"),
    TABLES_MISSING(
            "Polyqueue's tables are missing or incomplete",
            "If a backup is being restored, requests will succeed as soon as the restore has finished"),
    SCHEMA_MISMATCH(
            "The database's schema does not match this server",
            "If the schema is newer, upgrade this server. If it is older, restart this server to migrate it"),
    SYSTEM_ERROR("The database reported a system or I/O error", "Check PostgreSQL's log and disk");

    /** An SQLSTATE that PostgreSQL does not use. */
    private static final String SCHEMA_MISMATCH_STATE = "PQ001";

    private static final String INCOMPLETE_COMMIT = "failed to commit transaction on ";

    /** Citus has no error code of its own for these, and does not translate them. */
    private static final Pattern WORKER_LOST = Pattern.compile("(ERROR: )?(connection to the remote node"
            + "|could not establish any connections to the node|connection establishment for node"
            + "|failure on connection marked as essential|could not commit transaction for shard|failed to execute task"
            + "|" + INCOMPLETE_COMMIT + ")");

    private static final String RELAYED = "while executing command on ";

    private final String summary;
    private final String advice;

    Outage(String summary, String advice) {
        this.summary = summary;
        this.advice = advice;
    }

    /** Returns the outage that caused a failure, or null if the failure has another cause. */
    public static @Nullable Outage of(Throwable failure) {
        SQLException sql = sql(failure);
        if (sql == null) {
            return null;
        }
        Outage outage = of(sql.getSQLState());
        if (outage == LOGIN_REFUSED && String.valueOf(sql.getMessage()).contains("password")) {
            return PASSWORD_REFUSED; // a missing password has no error code of its own
        }
        // A worker's connection that breaks within a result is reported as an internal error
        boolean lost = isRelayed(sql)
                ? outage == UNREACHABLE || "XX000".equals(sql.getSQLState())
                : WORKER_LOST.matcher(String.valueOf(sql.getMessage())).lookingAt();
        return lost ? WORKER_UNREACHABLE : outage;
    }

    /** Creates a failure whose outage is {@link #SCHEMA_MISMATCH}. */
    public static SQLException schemaMismatch(String reason) {
        return new SQLException(reason, SCHEMA_MISMATCH_STATE);
    }

    /** Whether the failure comes from a Citus node other than the connected one. */
    public static boolean isOnOtherNode(Throwable failure) {
        SQLException sql = sql(failure);
        return sql != null && (isRelayed(sql) || of(sql) == WORKER_UNREACHABLE);
    }

    /** Whether Citus warns that a worker has not confirmed a commit, which may have taken effect on the other nodes. */
    public static boolean isIncompleteCommit(SQLWarning warning) {
        return String.valueOf(warning.getMessage()).startsWith(INCOMPLETE_COMMIT);
    }

    private static boolean isRelayed(SQLException failure) {
        return String.valueOf(failure.getMessage()).contains(RELAYED);
    }

    /** @param state an SQLSTATE; a connection pool without connections gives none */
    private static @Nullable Outage of(@Nullable String state) {
        if (state == null) {
            return UNREACHABLE;
        }
        return switch (state) {
            case "08004" -> LOGIN_REFUSED; // no password, or no TLS
            case "25006" -> READ_ONLY;
            case "25P03", "25P04" -> UNREACHABLE; // closed because this server was halted for long
            case "26000", "42P05" -> PREPARED_STATEMENTS_LOST;
            case "28P01" -> PASSWORD_REFUSED;
            case "3D000" -> LOGIN_REFUSED;
            case "42P01" -> TABLES_MISSING;
            case "42501" -> PERMISSION_MISSING;
            case "53100" -> DISK_FULL;
            case "53200" -> OUT_OF_MEMORY;
            case "53300" -> TOO_MANY_CONNECTIONS;
            case SCHEMA_MISMATCH_STATE -> SCHEMA_MISMATCH;
            default -> ofClass(state);
        };
    }

    private static @Nullable Outage ofClass(String state) {
        if (state.startsWith("08") || state.startsWith("57P")) { // the latter while PostgreSQL starts or stops
            return UNREACHABLE;
        }
        if (state.startsWith("28")) {
            return LOGIN_REFUSED;
        }
        return state.startsWith("53") || state.startsWith("58") ? SYSTEM_ERROR : null;
    }

    /** Whether the outage may end without a change of settings. */
    public boolean isTemporary() {
        return this != LOGIN_REFUSED
                && this != PASSWORD_REFUSED
                && this != PERMISSION_MISSING
                && this != READ_ONLY
                && this != PREPARED_STATEMENTS_LOST;
    }

    /** The remedy, without a final period. */
    public String advice() {
        return advice;
    }

    /** Describes the outage and its remedy. */
    public String explanation() {
        return summary + ". " + advice + ".";
    }

    /** Like {@link #explanation()}, but includes PostgreSQL's error message. */
    public String explanation(Throwable failure) {
        return summary + ": " + reason(failure) + ". " + advice + ".";
    }

    /** Tells a user why the database has failed a request, without PostgreSQL's error message. */
    public static String explain(Throwable failure) {
        Outage outage = of(failure);
        return outage == null ? "The database is not responding" : outage.summary + ". " + outage.advice;
    }

    /** The first line of PostgreSQL's error message. */
    public static String reason(Throwable failure) {
        SQLException sql = sql(failure);
        Throwable cause = sql == null ? failure : sql;
        while (cause.getCause() instanceof SQLException deeper) { // the pool's exception wraps that of PostgreSQL
            cause = deeper;
        }
        String message = String.valueOf(cause.getMessage());
        return message.lines()
                .findFirst()
                .orElse(message)
                .replaceFirst("^(ERROR|FATAL): ", "")
                .replaceFirst("\\.+$", "");
    }

    /** The first failure of the database among the causes, or null. */
    public static @Nullable SQLException sql(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql) {
                return sql;
            }
        }
        return null;
    }
}
