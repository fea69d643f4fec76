package dev.polyqueue.engine.message.search;

/** The order in which the messages of a standard queue are read, by the time at which they become visible. */
public enum SearchOrder {
    NEWEST_FIRST,
    OLDEST_FIRST,
    /**
     * The oldest first, and those that were received before after those that were not. So no message is missed because somebody
     * receives it meanwhile, but some may be returned twice.
     */
    AT_LEAST_ONCE
}
