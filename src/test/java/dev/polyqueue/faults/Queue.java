package dev.polyqueue.faults;

/** What a consumer receives from: a queue, or one consumer group of an OCI queue. */
record Queue(String name, QueueType type) {

    @Override
    public String toString() {
        return name;
    }
}
