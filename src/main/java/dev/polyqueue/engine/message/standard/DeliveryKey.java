package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Receipt;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;

/**
 * The primary key of a delivery, which is its position in the order of claims.
 *
 * @param receiveCount the receive count that the delivery must have, or {@link #ANY_COUNT}
 */
public record DeliveryKey(long queueId, int consumerGroupId, int bucket, long visibleAt, long id, int receiveCount) {

    public static final int ANY_COUNT = -1;

    /** Rows are locked in this order, so that batches of different servers seldom deadlock. */
    static final Comparator<DeliveryKey> ORDER = Comparator.comparingInt(DeliveryKey::consumerGroupId)
            .thenComparingInt(DeliveryKey::bucket)
            .thenComparingLong(DeliveryKey::visibleAt)
            .thenComparingLong(DeliveryKey::id);

    /** Maps the key columns of a row. The result matches any receive count. */
    public static DeliveryKey read(ResultSet row, int number) throws SQLException {
        return new DeliveryKey(
                row.getLong("queue_id"),
                row.getInt("consumer_group_id"),
                row.getInt("bucket"),
                row.getLong("visible_at"),
                row.getLong("id"),
                ANY_COUNT);
    }

    /** The position in a receipt. The result matches any receive count. */
    static DeliveryKey of(Receipt receipt) {
        return new DeliveryKey(
                receipt.queueId(),
                receipt.consumerGroupId(),
                receipt.bucket(),
                receipt.visibleAt(),
                receipt.id(),
                ANY_COUNT);
    }

    DeliveryId deliveryId() {
        return new DeliveryId(queueId, consumerGroupId, id);
    }

    DeliveryKey withReceiveCount(int count) {
        return new DeliveryKey(queueId, consumerGroupId, bucket, visibleAt, id, count);
    }
}
