package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;

/**
 * A locked delivery that a claim is going to deliver.
 *
 * @param now the time of the queue's account, in epoch milliseconds
 */
record Chosen(DeliveryKey key, ClaimRequest request, long now) {

    long hiddenUntil() {
        return now + request.visibilityTimeoutMillis();
    }

    /** Unless the buckets have a meaning, received messages move to one of their own. */
    int nextBucket() {
        return Buckets.afterReceive(request.queue().settings().bucketing(), key.bucket());
    }
}
