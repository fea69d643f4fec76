package dev.polyqueue.engine.message.store;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The state of a message's row.
 *
 * @param visibleAt epoch milliseconds
 * @param transactionId the transaction that has written this version of the row
 */
public record RowVersion(long visibleAt, int receiveCount, long transactionId) {

    /** The row's {@code xmin} must have the name {@code transaction_id}. */
    public static RowVersion read(ResultSet row) throws SQLException {
        return new RowVersion(row.getLong("visible_at"), row.getInt("receive_count"), row.getLong("transaction_id"));
    }
}
