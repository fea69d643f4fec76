package dev.polyqueue.engine.queue;

import java.util.List;

/** The cloud API that a queue was created through. Queues of different dialects are isolated from each other. */
public enum Dialect {
    SQS,
    OCI,
    MNS,
    /** Only calls have this dialect. Their topics, accounts and keys are those of its {@link #owner}. */
    SNS;

    /** The dialect whose queues, topics, accounts and keys the calls of this one use. */
    public Dialect owner() {
        return this == SNS ? SQS : this;
    }

    /** The dialect whose calls use the topics that are stored with this one, and under which people know them. */
    public Dialect topicApi() {
        return this == SQS ? SNS : this;
    }

    /** The dialects that have queues, accounts and keys of their own. */
    public static List<Dialect> owners() {
        return List.of(SQS, OCI, MNS);
    }

    /**
     * Whether a message moves to the dead-letter queue when its last visibility timeout ends, and is a new message
     * there. That queue may then be of either kind. Otherwise it moves when a receive finds it, and keeps its ID and
     * its receive count.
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
