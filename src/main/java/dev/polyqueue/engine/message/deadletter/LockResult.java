package dev.polyqueue.engine.message.deadletter;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The result of trying to lock a dead-letter target. A claim never waits for this lock, or one frozen server could hold
 * up all source queues.
 */
public enum LockResult {
    LOCKED,
    /**
     * Another transaction holds the lock, or a message's last receive may still be taken back. Dead letters stay where
     * they are until a later attempt.
     */
    BUSY,
    /** The target was deleted or purged. */
    GONE;

    /** Maps a row with the boolean columns {@code locked} and {@code present}. */
    public static LockResult read(ResultSet row, int number) throws SQLException {
        return row.getBoolean("locked") ? LOCKED : row.getBoolean("present") ? BUSY : GONE;
    }
}
