package dev.polyqueue.engine.bulk;

/** Why an action leaves a message that the user has chosen. */
public enum SkipReason {
    /** Received, moved or deleted since it was chosen. */
    CHANGED,
    IN_FLIGHT,
    DELAYED,
    /** An earlier message of its FIFO group is hidden. */
    BLOCKED,
    /** A FIFO batch is released whole, and another of its messages has been received since. */
    BATCH_RECEIVED,
    /** It was not dead-lettered from a queue. */
    NO_SOURCE,
    SOURCE_MISSING,
    /** A replay of it is in the queue or its dead letters. */
    REPLAY_WAITING,
    /** The replay of a later message waits in its FIFO group. */
    OVERTAKEN,
    /** An operator has removed its latest replay. */
    REPLAY_REMOVED,
    /** It shares its origin with another chosen message. */
    SAME_MESSAGE,
    /** An operator has deleted or replaced it on purpose. */
    REMOVED,
    /** It has been replayed, and the user wants only the rest. */
    REPLAYED,
    VISIBLE,
    EXPIRED;

    /** What so many messages add to an action's result. Those that the user has not meant add nothing. */
    BulkResult result(long messages) {
        return switch (this) {
            case REMOVED, REPLAYED, VISIBLE, EXPIRED -> BulkResult.NOTHING;
            case NO_SOURCE, SOURCE_MISSING -> new BulkResult(0, 0, messages);
            case CHANGED,
                    IN_FLIGHT,
                    DELAYED,
                    BLOCKED,
                    BATCH_RECEIVED,
                    REPLAY_WAITING,
                    OVERTAKEN,
                    REPLAY_REMOVED,
                    SAME_MESSAGE -> new BulkResult(0, messages, 0);
        };
    }
}
