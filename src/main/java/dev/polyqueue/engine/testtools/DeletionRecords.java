package dev.polyqueue.engine.testtools;

/**
 * Records that an API keeps of deleted queues. A purge of the account clears them, so that they do not carry over to
 * the next test.
 */
public interface DeletionRecords {

    /** Clears an account's records. Joins the caller's transaction. */
    void forget(String account);
}
