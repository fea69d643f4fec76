package dev.polyqueue.engine.database;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that share a transaction. A method that takes a batch is not repeated by {@link TransactionRetry}, because the executor has
 * a better way.
 *
 * @param lockTimeout how long to wait for a lock, see {@link LockTimeout}; null for the configured time
 */
public record Batch<J>(List<J> jobs, @Nullable Duration lockTimeout) {

    /** The jobs of one kind, in their order. */
    public <K> List<K> jobs(Class<K> kind) {
        return jobs.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
