package dev.polyqueue.engine.topic;

/**
 * A stored push that is due, without its message.
 *
 * @param lease identifies the push; until the push is leased, it ends at the due time
 * @param dueAt when the push became due, in epoch milliseconds
 * @param bytes the size of the message's body and attributes
 */
record DuePush(PushLease lease, long dueAt, FailureCounts failures, long bytes) {

    /**
     * A search for the due pushes of one subscription.
     *
     * @param limit at least 1
     * @param now the time of the topic's account, in epoch milliseconds
     */
    record Search(long topicId, long subscriptionId, int limit, long now) {}

    /** Returns a copy whose lease ends at the given time, in epoch milliseconds. */
    DuePush leasedUntil(long time) {
        PushLease next = new PushLease(lease.topicId(), lease.publicationId(), lease.subscriptionId(), time);
        return new DuePush(next, dueAt, failures, bytes);
    }

    /** Returns a copy for a later attempt under the same lease. */
    DuePush again(long newDueAt, FailureCounts newFailures) {
        return new DuePush(lease, newDueAt, newFailures, bytes);
    }
}
