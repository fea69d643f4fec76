package dev.polyqueue.engine.redrive;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A position in the primary key order of a queue's messages.
 *
 * @param messageGroup empty in a standard queue
 * @param visibleAt not part of the key of a FIFO queue
 * @param id in a FIFO queue, the sequence number
 */
public record MoveCursor(String messageGroup, long visibleAt, long id) {

    static MoveCursor of(ResultSet row) throws SQLException {
        return new MoveCursor(row.getString("message_group"), row.getLong("visible_at"), row.getLong("id"));
    }

    /** The position just before this one. */
    MoveCursor before() {
        return new MoveCursor(messageGroup, visibleAt, id - 1);
    }
}
