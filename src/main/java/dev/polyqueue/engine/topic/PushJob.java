package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.database.Job;

/** A change of pushes that comes without messages for queues. The result tells whether it was made. */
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
