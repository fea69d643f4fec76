package dev.polyqueue.engine.transaction;

import java.time.Duration;

/**
 * The timeouts between the server and its database.
 *
 * @param request how long a request waits for its turn, for locks or for a statement
 * @param idleTransaction how long the database keeps the locks of a server that has gone silent in a transaction
 * @param lock how long one attempt of a transaction waits for a lock
 */
public record DatabaseTimeouts(Duration request, Duration idleTransaction, Duration lock) {

    /** The timeout in seconds of transactions that read or change a whole queue. */
    public static final int WHOLE_QUEUE_SECONDS = 120;
}
