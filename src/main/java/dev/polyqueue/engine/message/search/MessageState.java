package dev.polyqueue.engine.message.search;

public enum MessageState {
    ANY,
    VISIBLE,
    IN_FLIGHT,
    DELAYED,
    /** Deleted or expired. {@link #ANY} does not include it. */
    ARCHIVED
}
