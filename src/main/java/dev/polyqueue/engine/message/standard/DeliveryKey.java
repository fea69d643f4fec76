package dev.polyqueue.engine.message.standard;

import java.util.Comparator;

/**
 * The primary key of a delivery, which is its position in the order of claims.
 *
 * @param receiveCount the receive count that the delivery must have, or {@link #ANY_COUNT}
 */
public record DeliveryKey(int consumerGroupId, int bucket, long visibleAt, long id, int receiveCount) {

    static final int ANY_COUNT = -1;

    /** Rows are locked in this order, so that batches of different servers seldom deadlock. */
    static final Comparator<DeliveryKey> ORDER = Comparator.comparingInt(DeliveryKey::consumerGroupId)
            .thenComparingInt(DeliveryKey::bucket)
            .thenComparingLong(DeliveryKey::visibleAt)
            .thenComparingLong(DeliveryKey::id);

    DeliveryId deliveryId() {
        return new DeliveryId(consumerGroupId, id);
    }

    DeliveryKey withReceiveCount(int count) {
        return new DeliveryKey(consumerGroupId, bucket, visibleAt, id, count);
    }
}
