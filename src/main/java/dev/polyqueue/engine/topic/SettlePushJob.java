package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.database.Job;

/** Ends or postpones a push. The result tells whether it still had the lease. */
final class SettlePushJob extends Job<Boolean> {

    final Lease lease;
    final int failures;
    final long dueAt;

    /** @param dueAt when the push is due again, in epoch milliseconds, or 0 to end it */
    SettlePushJob(Lease lease, int failures, long dueAt) {
        super(lease.topicId());
        this.lease = lease;
        this.failures = failures;
        this.dueAt = dueAt;
    }

    boolean ends() {
        return dueAt == 0;
    }
}
