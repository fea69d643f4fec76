package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.transaction.DefinitionCache;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** A cache of queues that is cleared when a queue changes on any server. */
@Component
public class QueueCache {

    private final QueueLoader loader;
    private final DefinitionCache<QueueKey, Queue> cache = new DefinitionCache<>(QueueCache::newer);

    public QueueCache(QueueLoader loader) {
        this.loader = loader;
    }

    /** Returns the queue if it is cached. Never reads the database. */
    public Optional<Queue> cached(QueueKey key) {
        return cache.cached(key);
    }

    /**
     * A counter that increases whenever this server learns that a queue was created, changed or deleted. Never reads
     * the database.
     */
    public long changes() {
        return cache.evictions();
    }

    /** The queue, from the cache if possible. */
    public Optional<Queue> find(QueueKey key) {
        return cache.cached(key).or(() -> cache.load(key, () -> read(key)));
    }

    private Optional<Queue> read(QueueKey key) {
        // A claim may look up its dead-letter queue, and on Citus only the coordinator has the queue table.
        return AnyNode.isAllowed() ? AnyNode.suspend(() -> loader.findSeparately(key)) : loader.find(key);
    }

    /**
     * Whether one copy of a queue should replace another. Usually it has a higher version. After a restore, it has a
     * lower one, but is the copy that was last read from the database. Never reads the database.
     */
    public boolean supersedes(Queue candidate, Queue known) {
        return candidate.version() > known.version()
                || candidate.version() < known.version()
                        && cached(candidate.key())
                                .filter(current -> current.version() == candidate.version())
                                .isPresent();
    }

    /** Evicts a queue that has turned out to be outdated, unless the cache already has a newer version. */
    public void invalidate(Queue queue) {
        cache.evict(queue.key(), queue);
    }

    void forget(QueueKey key) {
        cache.evict(key);
    }

    /** Clears the cache if any queue has changed since the last call; returns whether it did. */
    boolean refresh() {
        return cache.clearIfChanged(loader.changeNumber());
    }

    private static Queue newer(Queue old, Queue fresh) {
        if (old.id() != fresh.id()) {
            return old.id() > fresh.id() ? old : fresh;
        }
        return old.version() > fresh.version() ? old : fresh;
    }
}
