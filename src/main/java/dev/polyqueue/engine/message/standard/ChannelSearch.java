package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.store.ClaimRequest;

/**
 * A search for the channels that have a visible delivery. It reads the buckets as a ring, on which the lowest follows
 * the highest.
 *
 * @param now the time of the queue's account, in epoch milliseconds
 * @param after the search begins with the next bucket, and ends with this one
 * @param limit the maximum number of buckets to find
 */
record ChannelSearch(ClaimRequest request, long now, int after, int limit) {

    long queueId() {
        return request.queue().id();
    }

    int consumerGroupId() {
        return request.consumerGroup().id();
    }

    /** The number of buckets that the search passes before it reaches the given one. */
    long distanceTo(int bucket) {
        return Integer.toUnsignedLong(bucket - after - 1);
    }
}
