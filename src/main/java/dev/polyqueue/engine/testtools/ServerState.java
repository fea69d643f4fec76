package dev.polyqueue.engine.testtools;

/**
 * In-memory state that survives the deletion of its account, such as the history. A server that is kept between test
 * runs clears all beans of this type when a new run leases it. State keyed by a queue, topic or message ID needs no
 * clearing, because IDs are never reused.
 */
public interface ServerState {

    /** Clears the state of all accounts. */
    void clear();

    /** Whether a request in progress can still change the state. Clearing waits until none can. */
    default boolean isBusy() {
        return false;
    }
}
