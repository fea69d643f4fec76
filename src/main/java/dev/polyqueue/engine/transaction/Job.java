package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.StoreUnavailableException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One caller's unit of work in a {@link BatchExecutor}. A job may run several times, but only one of these transactions
 * commits.
 *
 * @param <T> the result
 */
public abstract class Job<T> {

    private final long key;
    private final CompletableFuture<T> future = new CompletableFuture<>();
    private @Nullable T result;

    /** The time of submission, on the scale of {@link System#nanoTime}. */
    long submittedAt;

    /** The index of the writer that it is queued on. */
    int writer;

    /** Set after its batch has failed, so that the job that caused the failure fails alone. */
    boolean mustRunAlone;

    /**
     * @param key the ID of its queue or topic. Of two jobs with the same key, the later one never runs in an earlier
     *     batch
     */
    protected Job(long key) {
        this.key = key;
    }

    /** Completes after the commit, on the thread of the executor. Fails with an {@link EngineException}. */
    public final CompletableFuture<T> future() {
        return future;
    }

    /** Sets the result, after the job's last statement. */
    public final void setResult(T value) {
        result = value;
    }

    /** The result of the current attempt, which must have been set. */
    protected final T result() {
        return Objects.requireNonNull(result);
    }

    /** Whether every queue and topic that the job needs can be reached. */
    protected boolean isReachable(LongPredicate reachable) {
        return reachable.test(key);
    }

    /** Whether the job is likely to wait for a lock, so that it should not share a batch with other keys. */
    protected boolean expectsLockWait() {
        return false;
    }

    /** Called before the job fails, if it had its result. Its transaction may then have committed, or may still. */
    protected void outcomeUnknown(T possibleResult) {}

    /** The approximate number of rows that the job changes. */
    protected int rows() {
        return 1;
    }

    /** The approximate number of bytes that the job writes. */
    protected long bytes() {
        return 0;
    }

    /**
     * Called after each attempt: when it was rolled back, or when the future and its dependent stages have completed.
     */
    protected void afterAttempt() {}

    /** The ID of its queue or topic. */
    public final long key() {
        return key;
    }

    final boolean hasResult() {
        return result != null;
    }

    final void rolledBack() {
        result = null;
        afterAttempt();
    }

    final void complete() {
        future.complete(result());
        afterAttempt();
    }

    final void fail(EngineException failure) {
        EngineException reported = failure;
        if (result != null) {
            outcomeUnknown(result);
        } else if (failure instanceof StoreUnavailableException outage) {
            reported = outage.asRolledBack();
        }
        rolledBack();
        future.completeExceptionally(reported);
    }
}
