package dev.polyqueue.engine.bulk;

/** An operation on selected messages. */
public enum BulkAction {
    DELETE,
    /** Make hidden messages visible. */
    RELEASE,
    /** Return dead letters to their source queues, as new messages. */
    REDRIVE
}
