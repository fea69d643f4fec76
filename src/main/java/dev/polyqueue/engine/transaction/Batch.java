package dev.polyqueue.engine.transaction;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that share a transaction. {@link TransactionRetry} does not retry a method that takes a batch, because
 * {@link BatchExecutor} retries the jobs key by key.
 *
 * @param lockTimeout how long to wait for a lock, see {@link LockTimeout}; null for the configured time
 */
public record Batch<J>(List<J> jobs, @Nullable Duration lockTimeout) {

    /** The jobs of one kind, in their order. */
    public <K> List<K> jobs(Class<K> kind) {
        return jobs.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
