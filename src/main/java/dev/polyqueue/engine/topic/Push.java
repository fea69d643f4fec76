package dev.polyqueue.engine.topic;

/** A message to be pushed to one subscription. */
public record Push(Topic topic, Subscription subscription, Publication publication, FailureCounts failureCounts) {

    /** A push that has not been attempted yet. */
    public Push(Topic topic, Subscription subscription, Publication publication) {
        this(topic, subscription, publication, FailureCounts.NONE);
    }

    /** The number of failed attempts so far. */
    public int failures() {
        return failureCounts.total();
    }

    /** Returns a lease on this push that expires at the given time, in epoch milliseconds. */
    PushLease leaseUntil(long time) {
        return new PushLease(topic.id(), publication.id(), subscription.id(), time);
    }

    /** The outcome of one attempt. */
    public enum Outcome {
        DELIVERED,
        /** Not accepted; there will be another attempt. */
        FAILED,
        /** Not accepted and not retried, and now in the dead-letter queue of the subscription. */
        DEAD_LETTERED,
        /** Not accepted and not retried: this was the last attempt, or the message expires before the next one. */
        DROPPED
    }
}
