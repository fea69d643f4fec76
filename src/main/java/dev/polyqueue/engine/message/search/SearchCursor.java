package dev.polyqueue.engine.message.search;

/**
 * Where a search continues.
 *
 * <p>In a standard queue, each receive and visibility change moves a message within the primary key, possibly to a part
 * that the search has left behind. So a large queue is read in up to three passes. A message belongs to exactly one at
 * any moment, and a move can only take it further ahead in that pass, or to a later one. A search therefore misses no
 * message that stays in the queue, and finds one twice only if it moves meanwhile.
 *
 * @param after the last position that was read in this pass
 */
public record SearchCursor(Pass pass, MessagePosition after) {

    public enum Pass {
        /** All messages by their IDs, which never change. The only pass in a small standard queue. */
        BY_ID,
        /**
         * The messages that belong to no later pass, by the primary key. The only pass in FIFO queues and archives,
         * whose keys never change.
         */
        BY_KEY,
        /**
         * The messages that only their first receive has moved. Needed for a backward search in OCI and MNS, because
         * that move is forward. In SQS, it leads to a bucket that is read later.
         */
        RECEIVED_ONCE,
        /** The messages in {@code moved_delivery}, by their IDs. It records every move but a first receive. */
        MOVED
    }
}
