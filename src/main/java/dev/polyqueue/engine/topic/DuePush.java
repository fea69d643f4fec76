package dev.polyqueue.engine.topic;

/**
 * A stored push to be attempted, without its message.
 *
 * @param lease identifies it; ends at its due time as long as nobody has leased it
 * @param dueAt since when it is due, in epoch milliseconds
 * @param failures number of failed attempts so far
 * @param bytes the size of the body and attributes of its message
 */
record DuePush(Lease lease, long dueAt, int failures, long bytes) {

    /**
     * Which due pushes of a subscription to find.
     *
     * @param limit at least 1
     * @param now the time of the topic's account, in epoch milliseconds
     */
    record Search(long topicId, long subscriptionId, int limit, long now) {}

    /** @param time epoch milliseconds */
    DuePush leasedUntil(long time) {
        Lease next = new Lease(lease.topicId(), lease.publicationId(), lease.subscriptionId(), time);
        return new DuePush(next, dueAt, failures, bytes);
    }

    /** The same lease, for a later attempt. */
    DuePush again(long newDueAt, int newFailures) {
        return new DuePush(lease, newDueAt, newFailures, bytes);
    }
}
