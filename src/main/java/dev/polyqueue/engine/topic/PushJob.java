package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.transaction.Job;

/** A push change that is written on its own, without messages for queues. The result is whether it was applied. */
final class PushJob extends Job<Boolean> {

    final PushChange change;

    PushJob(PushChange change) {
        super(change.topicId());
        this.change = change;
    }

    @Override
    protected int rows() {
        return change.rows();
    }

    @Override
    protected long bytes() {
        return change.bytes();
    }
}
