package dev.polyqueue.engine.transaction;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that share a transaction. {@link TransactionRetry} does not retry a method that takes a batch, because
 * {@link BatchExecutor} retries the jobs key by key.
 *
 * @param lockTimeout how long to wait for a lock, see {@link LockTimeout}; null for the configured time
 * @param takeWaiting removes and returns the waiting jobs that match a condition
 */
public record Batch<J>(List<J> jobs, @Nullable Duration lockTimeout, Function<Predicate<J>, List<J>> takeWaiting) {

    /** A batch that no other job can join. */
    Batch(List<J> jobs, @Nullable Duration lockTimeout) {
        this(jobs, lockTimeout, condition -> List.of());
    }

    /**
     * Adds waiting jobs, at most as many as fit into a batch of their own. They overtake the other waiting jobs of
     * their keys. A batch that is being retried admits none.
     */
    public void admit(Predicate<J> condition) {
        takeWaiting.apply(condition).forEach(jobs::add);
    }

    /** The jobs of one kind, in their order. */
    public <K> List<K> jobs(Class<K> kind) {
        return jobs.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
