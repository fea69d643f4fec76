package dev.polyqueue.engine.message;

import java.sql.ResultSet;
import java.sql.SQLException;

/** What a claim finds when it tries to lock a dead-letter target. It never waits, or a frozen server could hold up all source queues. */
public enum LockResult {
    LOCKED,
    /** Another transaction has it. Dead letters stay where they are until a later claim. */
    BUSY,
    /** It was deleted or purged. */
    GONE;

    /** Reads a row that says whether the target was locked, and whether it exists. */
    public static LockResult read(ResultSet row, int number) throws SQLException {
        return row.getBoolean("locked") ? LOCKED : row.getBoolean("present") ? BUSY : GONE;
    }
}
