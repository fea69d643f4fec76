package dev.polyqueue.engine.bulk;

/** An operation on selected messages. */
public enum BulkAction {
    /** Only remember which messages match, for other tasks and for exports. Such a task never runs. */
    SELECT,
    DELETE,
    /** Make hidden messages visible. */
    RELEASE,
    /** Return dead letters to their source queues, as new messages. */
    REDRIVE,
    /** Delete messages from the archive. */
    DELETE_ARCHIVED,
    /** Send archived messages to their consumer group again, as new messages. */
    REPLAY,
    /** Delete messages without archiving them, whoever has received them. */
    ERASE,
    /** Delete exactly these rows from the archive. An erasure selects their replays itself. */
    ERASE_ARCHIVED;

    public boolean erases() {
        return this == ERASE || this == ERASE_ARCHIVED;
    }

    public boolean deletes() {
        return this == DELETE || this == DELETE_ARCHIVED;
    }

    public boolean isOnArchive() {
        return this == DELETE_ARCHIVED || this == REPLAY || this == ERASE_ARCHIVED;
    }
}
