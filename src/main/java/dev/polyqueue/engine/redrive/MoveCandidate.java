package dev.polyqueue.engine.redrive;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A message that may be moved.
 *
 * @param source name of the queue that it was dead-lettered from, or null
 */
public record MoveCandidate(
        MoveCursor key, long sentAt, @Nullable String source, long bytes, int bucket) {

    static MoveCandidate of(ResultSet row) throws SQLException {
        return new MoveCandidate(
                MoveCursor.of(row),
                row.getLong("sent_at"),
                row.getString("source"),
                row.getLong("bytes"),
                row.getInt("bucket"));
    }
}
