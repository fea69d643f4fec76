package dev.polyqueue.engine.message.search;

/** The order in which message groups are read. */
public enum MessageGroupOrder {
    /** Those whose first message was sent first. */
    OLDEST_FIRST,
    /** Those whose first message was received most often, without those that were not received. There is no next page. */
    MOST_RECEIVED_FIRST
}
