package dev.polyqueue.engine.account;

/** What an API still shows of deleted queues, which must not carry over from one test to the next. */
public interface DeletionRecords {

    /** Forgets the deletions in an account. Joins the caller's transaction. */
    void forget(String account);
}
