package dev.polyqueue.engine.message.search;

/** The order in which the messages of a standard queue are read. */
public enum SearchOrder {
    /** Bucket by bucket, and in each by the time at which they become visible. See {@link SearchCursor}. */
    NEWEST_FIRST,
    /** The reverse of {@link #NEWEST_FIRST}. */
    OLDEST_FIRST,
    /**
     * By the time of sending, whatever their priority, channel and state. No index has this order, so it is
     * {@link #NEWEST_FIRST} if there are more than {@value MessageSearchService#MAX_SORTED} messages.
     */
    LAST_SENT_FIRST,
    /** The reverse of {@link #LAST_SENT_FIRST}. */
    FIRST_SENT_FIRST;

    boolean isNewestFirst() {
        return this == NEWEST_FIRST || this == LAST_SENT_FIRST;
    }

    boolean isBySending() {
        return this == LAST_SENT_FIRST || this == FIRST_SENT_FIRST;
    }
}
