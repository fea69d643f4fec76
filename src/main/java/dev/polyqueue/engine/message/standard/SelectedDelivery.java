package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.store.ClaimRequest;

/**
 * A locked delivery that a claim has selected for a receiver.
 *
 * @param now the time of the queue's account, in epoch milliseconds
 * @param unconfirmed see {@link ClaimRequest#needsConfirmation}
 */
record SelectedDelivery(DeliveryKey key, ClaimRequest request, long now, boolean unconfirmed) {

    long hiddenUntil() {
        return now + request.visibilityTimeoutMillis();
    }

    int nextBucket() {
        return Buckets.afterReceive(request.queue().settings().bucketing(), key.bucket());
    }
}
