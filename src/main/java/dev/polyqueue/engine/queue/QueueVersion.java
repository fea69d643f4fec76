package dev.polyqueue.engine.queue;

/** Identifies one state of a queue and its consumer groups. */
record QueueVersion(long id, long version) {

    static QueueVersion of(Queue queue) {
        return new QueueVersion(queue.id(), queue.version());
    }
}
