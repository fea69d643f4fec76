package dev.polyqueue.engine.message.search;

public enum MessageState {
    ANY,
    VISIBLE,
    IN_FLIGHT,
    DELAYED,
    /** Still stored after its retention period. {@link #ANY} includes it only in a queue with an archive. */
    EXPIRED,
    /** Deleted or expired. {@link #ANY} does not include it. */
    ARCHIVED
}
