package dev.polyqueue.engine.account;

/** Work of an API on queues that ends at a time of the account's clock, and would seem to begin again if that goes back. */
public interface PendingWork {

    /** Ends the work that is in progress in an account. Joins the caller's transaction. */
    void finish(String account);
}
