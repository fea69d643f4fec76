package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.transaction.Transactions;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.stereotype.Component;

/** A cache of queues that is cleared when a queue changes on any server. */
@Component
public class QueueCache {

    private final QueueLoader loader;
    private final Map<QueueKey, Queue> known = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();
    private volatile long lastChangeNumber = Long.MIN_VALUE;

    public QueueCache(QueueLoader loader) {
        this.loader = loader;
    }

    /** Returns the queue if it is cached. Never reads the database. */
    public Optional<Queue> cached(QueueKey key) {
        return Optional.ofNullable(known.get(key));
    }

    /**
     * A counter that increases whenever this server learns that a queue was created, changed or deleted. Never reads
     * the database.
     */
    public long changes() {
        return changes.get();
    }

    /** The queue, from the cache if possible. */
    public Optional<Queue> find(QueueKey key) {
        Queue queue = known.get(key);
        if (queue != null) {
            return Optional.of(queue);
        }
        long before = changes.get();
        // A claim may look up its dead-letter queue, and on Citus only the coordinator has the queue table.
        Optional<Queue> found =
                AnyNode.isAllowed() ? AnyNode.suspend(() -> loader.findSeparately(key)) : loader.find(key);
        Transactions.afterCommit(() -> remember(key, found, before)); // an uncommitted change may still be rolled back
        return found;
    }

    /**
     * Caches a queue unless any queue changed while it was being read. The check and the store are atomic, so that no
     * other thread sees an outdated copy.
     */
    private void remember(QueueKey key, Optional<Queue> result, long expectedChanges) {
        result.ifPresent(queue -> known.compute(
                key, (same, old) -> changes.get() != expectedChanges ? old : old == null ? queue : newer(old, queue)));
    }

    /** Evicts a queue that has turned out to be outdated, unless the cache already has a newer version. */
    public void invalidate(Queue queue) {
        changes.incrementAndGet();
        known.remove(queue.key(), queue);
    }

    void forget(QueueKey key) {
        changes.incrementAndGet();
        known.remove(key);
    }

    /** Clears the cache if any queue has changed since the last call; returns whether it did. */
    boolean refresh() {
        long number = loader.changeNumber();
        if (number == lastChangeNumber) {
            return false;
        }
        lastChangeNumber = number;
        changes.incrementAndGet();
        known.clear();
        return true;
    }

    private static Queue newer(Queue old, Queue fresh) {
        if (old.id() != fresh.id()) {
            return old.id() > fresh.id() ? old : fresh;
        }
        return old.version() > fresh.version() ? old : fresh;
    }
}
