package dev.polyqueue.engine.message.archive;

/** How an archived message left its consumer group. */
public enum ArchiveOutcome {
    /** A consumer or a trigger deleted it. */
    DELETED,
    /** Its retention period ended. */
    EXPIRED,
    /** An operator deleted it in the console. */
    REMOVED
}
