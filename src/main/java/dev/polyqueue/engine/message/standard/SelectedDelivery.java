package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.standard.ClaimRepository.LockedDelivery;
import dev.polyqueue.engine.message.store.ClaimRequest;

/**
 * A locked delivery that a claim has selected for a receiver.
 *
 * @param consumer the name of that receiver
 * @param now the time of the queue's account, in epoch milliseconds
 * @param unconfirmed see {@link ClaimRequest#needsConfirmation}
 */
record SelectedDelivery(LockedDelivery row, ClaimRequest request, String consumer, long now, boolean unconfirmed) {

    DeliveryKey key() {
        return row.key();
    }

    /** The message's attempts, including this one. */
    Attempts attempts() {
        return row.attempts().plus(DeliveryAttempt.received(row.receiveCount() + 1, now, consumer, hiddenUntil()));
    }

    long hiddenUntil() {
        return now + request.visibilityTimeoutMillis();
    }

    int nextBucket() {
        return Buckets.afterReceive(request.queue().settings().bucketing(), key().bucket());
    }
}
