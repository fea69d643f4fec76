package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Receipt;

/** Identifies a delivery wherever it is in its consumer group. */
record DeliveryId(long queueId, int consumerGroupId, long id) {

    static DeliveryId of(Receipt receipt) {
        return new DeliveryId(receipt.queueId(), receipt.consumerGroupId(), receipt.id());
    }
}
