package dev.polyqueue.engine.message;

/** How long a receipt stays valid, which depends on the API. */
public enum ReceiptRule {
    /** Always, even after the message was received again (SQS standard queues). */
    ANY,
    /** Until the message is received again, even after its visibility timeout (OCI). */
    LATEST,
    /** Only while this receive keeps the message in flight (SQS FIFO queues). */
    IN_FLIGHT,
    /**
     * As {@link #IN_FLIGHT}, and only until it is used to change the visibility (MNS). On standard queues, the two are
     * the same. This makes a visibility change conditional: it has no effect if another change came first.
     */
    ONCE;

    /** Whether a receipt ends with its visibility timeout. */
    public boolean needsInFlight() {
        return this == IN_FLIGHT || this == ONCE;
    }

    /** Whether a receipt has ended with its visibility timeout, at a time in epoch milliseconds. */
    public boolean hasExpired(Receipt receipt, long now) {
        return needsInFlight() && receipt.visibleAt() <= now;
    }
}
