package dev.polyqueue.faults;

/**
 * What a consumer receives from: a queue, or one consumer group of an OCI queue.
 *
 * @param largeBytes the size of all messages of a large send together; 0 if it gets none
 */
record Queue(String name, QueueType type, int largeBytes) {

    /** Nearly as much as SQS allows, and a topic of SNS without HTTP endpoints. */
    static final int LARGEST_SEND = 1_000_000;

    Queue(String name, QueueType type) {
        this(name, type, 0);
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
