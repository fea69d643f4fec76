package dev.polyqueue.bench;

import java.time.Duration;

/** The load of a case on one contender. Whatever it needs lasts through all repetitions. */
interface Workload {

    /** Runs one repetition and accounts for its messages. */
    Measurement run(Duration duration) throws Exception;

    /** Checks what is left in the queues, and deletes them. */
    default void finish() throws Exception {}
}
