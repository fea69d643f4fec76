package dev.polyqueue.engine.message.store;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * Runs statements in the writer's transaction, after the sends and settlements of their batch and before its claims.
 */
public interface StatementWriter {

    /**
     * Completes after the commit, with the number that the statements have returned. They run again if their batch is
     * rolled back.
     *
     * @param queueId the queue whose other jobs must not run at the same time
     * @param sourceQueueId the queue whose dead letters the statements move. Its owed take-backs run first
     */
    CompletableFuture<Integer> write(long queueId, long sourceQueueId, IntSupplier statements);
}
