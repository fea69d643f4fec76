package dev.polyqueue.engine.queue;

/** The cloud API that a queue was created through. Queues of different dialects are isolated from each other. */
public enum Dialect {
    SQS,
    OCI,
    MNS;

    /**
     * Whether a message moves to the dead-letter queue when its last visibility timeout ends, and is a new message there. That queue
     * may then be of either kind. Otherwise it moves when a receive finds it, and keeps its ID and its receive count.
     */
    public boolean deadLettersOnTimeout() {
        return this == MNS;
    }

    /** Whether a receive from a FIFO queue gets no more than the first message of each message group. */
    public boolean receivesOnePerMessageGroup() {
        return this == MNS;
    }

    /** Whether a new delay of a FIFO queue also applies to the messages that were sent before. */
    boolean delaysFifoRetroactively() {
        return this == SQS;
    }
}
