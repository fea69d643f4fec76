package dev.polyqueue.faults;

/** The kinds of queues, and how long the contract lets each accept a receipt handle. */
enum QueueType {
    /** Accepts every handle of a message, even after another receive (SQS contract, section 5.2). */
    SQS_STANDARD,
    /** Accepts a handle while its receive keeps the message in flight (SQS contract, section 5.2). */
    SQS_FIFO,
    /** Accepts a handle until the message is received again (OCI contract, section 3.5). */
    OCI,
    /** Accepts the same handles as {@link #OCI} (OCI contract, section 3.8). */
    OCI_FIFO,
    /** Accepts a handle until it expires or has changed the visibility (MNS contract, sections 3.8 and 3.10). */
    MNS;

    boolean isFifo() {
        return this == SQS_FIFO || this == OCI_FIFO;
    }

    boolean acceptsOlderHandles() {
        return this == SQS_STANDARD;
    }

    boolean acceptsExpiredHandles() {
        return this == SQS_STANDARD || this == OCI || this == OCI_FIFO;
    }

    /** Whether a change of visibility ends the handle that it was made with. */
    boolean hasSingleUseHandles() {
        return this == MNS;
    }

    /** Whether deleting a deleted message is a success. */
    boolean acceptsRepeatedDeletes() {
        return this == SQS_STANDARD || this == SQS_FIFO;
    }
}
