package dev.polyqueue.engine.message.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The state of a message's row.
 *
 * @param visibleAt epoch milliseconds
 * @param changeId identifies the latest claim or visibility change
 * @param unconfirmed whether that was the claim of its last attempt, and no consumer is known to have got it
 */
public record RowVersion(long visibleAt, int receiveCount, long changeId, boolean unconfirmed) {

    public static RowVersion read(ResultSet row) throws SQLException {
        return new RowVersion(
                row.getLong("visible_at"),
                row.getInt("receive_count"),
                row.getLong("change_id"),
                row.getBoolean("unconfirmed"));
    }

    /** A value for {@code change_id}. It only has to differ from the row's other values. */
    public static long newChangeId() {
        return ThreadLocalRandom.current().nextLong();
    }
}
