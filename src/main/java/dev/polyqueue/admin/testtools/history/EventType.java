package dev.polyqueue.admin.testtools.history;

/** The kinds of events in the life of a message. */
public enum EventType {
    /** Accepted from a sender or a topic, or moved here as a dead letter or by a redrive. */
    SENT("sent"),
    /**
     * Dropped as a duplicate, because its deduplication ID was already used. The event refers to the original message.
     */
    DEDUPLICATED("deduplicated"),
    /** Accepted, but discarded because no filter selected it: neither a consumer group's nor a trigger's. */
    DROPPED("dropped"),
    RECEIVED("received"),
    /** Its visibility timeout was changed to a value above zero. */
    EXTENDED("extended"),
    /** Made visible again by a consumer. */
    RELEASED("released"),
    /** A consumer tried to delete it after its visibility timeout, whether or not the API accepted that. */
    LATE_DELETE("lateDelete"),
    /** Like {@link #LATE_DELETE}, for an attempt to extend the timeout. */
    LATE_EXTENSION("lateExtension"),
    /** The function of an event source mapping has failed, or has reported the message as failed. */
    INVOKE_FAILED("invokeFailed"),
    /** Moved to the dead-letter queue. */
    DEAD_LETTERED("deadLettered"),
    /** Moved out of a dead-letter queue. */
    REDRIVEN("redriven"),
    DELETED("deleted"),
    /** Removed because its retention period was over. */
    EXPIRED("expired"),
    /** Removed with all other messages of its queue, consumer group or channel. */
    PURGED("purged"),
    /** Accepted by a topic. */
    PUBLISHED("published"),
    /**
     * Not delivered to some subscriptions, for example because of their filters. One event covers all of them, except
     * that each function without an endpoint has its own.
     */
    SKIPPED("skipped"),
    /** Accepted by the endpoint of a subscription. */
    PUSHED("pushed"),
    /** A push attempt failed. */
    PUSH_FAILED("pushFailed"),
    /** Follows the last failed attempt. The message may now be in a dead-letter queue. */
    PUSH_ABANDONED("pushAbandoned"),
    /** An attempt to push a confirmation to a subscriber failed. */
    CONFIRMATION_FAILED("confirmationFailed");

    private final String label;

    EventType(String label) {
        this.label = label;
    }

    /** The name in requests and responses. */
    public String label() {
        return label;
    }

    public boolean isOfQueue() {
        return compareTo(PUBLISHED) < 0;
    }

    public boolean isOfTopic() {
        return this == DEDUPLICATED || !isOfQueue();
    }

    boolean isLate() {
        return this == LATE_DELETE || this == LATE_EXTENSION;
    }

    /** Whether it only explains what a consumer did, and leaves the message as it is. */
    boolean isRemark() {
        return isLate() || this == INVOKE_FAILED;
    }

    /** Whether the queue or the topic no longer has the message. */
    boolean isEnd() {
        return switch (this) {
            case DROPPED, DEAD_LETTERED, REDRIVEN, DELETED, EXPIRED, PURGED, PUSHED, PUSH_ABANDONED -> true;
            case CONFIRMATION_FAILED -> true;
            case SENT, DEDUPLICATED, RECEIVED, EXTENDED, RELEASED, INVOKE_FAILED, PUBLISHED, PUSH_FAILED -> false;
            case LATE_DELETE, LATE_EXTENSION -> false;
            case SKIPPED -> false; // a copy that exists is skipped only until its function has an endpoint
        };
    }
}
