package dev.polyqueue.engine.message.search;

/** The order in which message groups are read. */
public enum MessageGroupOrder {
    /** By the time when the group's first message was sent. */
    OLDEST_FIRST,
    /** By the receive count of the group's first message. There is only one page. */
    MOST_RECEIVED_FIRST
}
