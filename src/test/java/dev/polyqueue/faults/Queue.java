package dev.polyqueue.faults;

import dev.polyqueue.faults.Request.Action;

/**
 * What a consumer receives from: a queue, or one consumer group of an OCI queue.
 *
 * @param largeBytes the size of all messages of a large send together; 0 if it gets none
 * @param mapped whether an event source mapping consumes it, and no client
 */
record Queue(String name, QueueType type, int largeBytes, boolean mapped) {

    /** Nearly as much as SQS allows, and a topic of SNS without HTTP endpoints. */
    static final int LARGEST_SEND = 1_000_000;

    Queue(String name, QueueType type) {
        this(name, type, 0);
    }

    Queue(String name, QueueType type, int largeBytes) {
        this(name, type, largeBytes, false);
    }

    /** Whether the history can show that the action has succeeded. A mapping tells nobody what it has settled. */
    boolean acknowledges(Action action) {
        return !mapped || action == Action.SEND || action == Action.RECEIVE;
    }

    /** Whether some of its messages are large. It then gets few, too few to measure {@link Progress} by. */
    boolean heavy() {
        return largeBytes > 0;
    }

    @Override
    public String toString() {
        return name;
    }
}
