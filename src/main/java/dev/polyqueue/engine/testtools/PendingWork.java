package dev.polyqueue.engine.testtools;

/**
 * An API's asynchronous operations on queues, which finish at a certain time of the account's clock. If the clock were
 * set back, they would appear to be in progress again.
 */
public interface PendingWork {

    /** Finishes an account's operations immediately. Joins the caller's transaction. */
    void finish(String account);
}
