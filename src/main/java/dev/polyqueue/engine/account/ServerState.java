package dev.polyqueue.engine.account;

/**
 * State in memory that outlasts the deletion of its account, such as the history. A kept server clears all beans of
 * this type when a lease begins. State that is found by the ID of a queue, topic or message needs no clearing, because
 * IDs are never used again.
 */
public interface ServerState {

    /** Forgets everything about all accounts. */
    void clear();

    /** Whether a request is in progress that can still change something, so that clearing must wait. */
    default boolean isBusy() {
        return false;
    }
}
