package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.queue.QueueRepository.Keyed;
import dev.polyqueue.engine.queue.QueueRepository.Listed;
import dev.polyqueue.engine.transaction.CachedCopies;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DefinitionCache;
import dev.polyqueue.engine.transaction.DefinitionWeights;
import dev.polyqueue.engine.transaction.SharedVersionRead;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** A cache of queues, from which a queue is evicted when it changes on any server. */
@Component
public class QueueCache {

    private final QueueLoader loader;
    private final SharedVersionRead<QueueVersion> versions;
    private final DefinitionCache<QueueKey, Queue> cache = new DefinitionCache<>(QueueCache::newer, QueueCache::weight);

    /** By the ordinal of a {@link DeadLetterPolicy}. */
    private final AtomicLongArray changes = new AtomicLongArray(DeadLetterPolicy.values().length);

    public QueueCache(QueueLoader loader, DatabaseTimeouts timeouts) {
        this.loader = loader;
        this.versions = new SharedVersionRead<>(loader::versions, timeouts);
    }

    /** Returns the queue if it is cached. Never reads the database. */
    public Optional<Queue> cached(QueueKey key) {
        return cache.cached(key);
    }

    /**
     * A counter that increases whenever this server learns that a queue with this policy may have been created,
     * changed or deleted. Never reads the database.
     */
    public long changes(DeadLetterPolicy policy) {
        return changes.get(policy.ordinal());
    }

    private void countChange(Provider provider) {
        changes.incrementAndGet(DeadLetterPolicy.of(provider).ordinal());
    }

    /** The queue, from the cache if possible. See {@link CachedCopies} for what happens if that leads to a refusal. */
    public Optional<Queue> find(QueueKey key) {
        Optional<Queue> cached = CachedCopies.areBypassed() ? Optional.empty() : cache.cached(key);
        cached.ifPresent(queue -> CachedCopies.used(QueueVersion.of(queue), () -> confirm(queue)));
        return cached.or(() -> cache.load(key, () -> read(key)));
    }

    private boolean confirm(Queue queue) {
        boolean current = versions.isCurrent(queue.id(), QueueVersion.of(queue));
        if (!current) {
            invalidate(queue);
        }
        return current;
    }

    /** The queues of a page that still exist, in its order. Reads only those whose version is not cached. */
    List<Queue> findAll(QueueListing listing, List<Listed> page) {
        Map<Long, Queue> byId = new HashMap<>();
        List<Long> missing = new ArrayList<>();
        for (Listed listed : page) {
            QueueKey key = new QueueKey(listing.provider(), listing.account(), listing.region(), listed.name());
            cachedVersion(key, listed.id(), listed.version())
                    .ifPresentOrElse(queue -> byId.put(queue.id(), queue), () -> missing.add(listed.id()));
        }
        if (!missing.isEmpty()) {
            cache.loadAll(Queue::key, () -> loader.findAll(missing)).forEach(queue -> byId.put(queue.id(), queue));
        }
        return page.stream()
                .map(listed -> byId.get(listed.id()))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Passes each queue in its current state to the action. Reads only those whose version is not cached, a few at a
     * time, so that their whole definitions are never in memory together.
     *
     * @param account null for all accounts
     */
    void forEach(@Nullable String account, Consumer<Queue> action) {
        List<Long> missing = new ArrayList<>();
        for (Keyed keyed : loader.keys(account)) {
            cachedVersion(keyed.key(), keyed.id(), keyed.version())
                    .ifPresentOrElse(action, () -> missing.add(keyed.id()));
        }
        Iterator<List<Long>> chunks = loader.chunks(missing).iterator();
        if (chunks.hasNext()) {
            // Only one chunk, because a transaction holds all that it will cache until it commits
            cache.loadAll(Queue::key, () -> loader.findAll(chunks.next())).forEach(action);
        }
        chunks.forEachRemaining(ids -> loader.findAll(ids).forEach(action));
    }

    private Optional<Queue> cachedVersion(QueueKey key, long id, long version) {
        return cache.cached(key).filter(queue -> queue.id() == id && queue.version() == version);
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
        countChange(queue.key().provider());
    }

    /**
     * Caches a transaction's new queues after the commit. They replace those with the same keys that another server has
     * deleted. It takes them all at once, because evicting one key would keep the other queues out of the cache.
     */
    void created(List<Queue> queues) {
        Map<QueueKey, Queue> byKey = new HashMap<>();
        queues.forEach(queue -> byKey.put(queue.key(), queue));
        cache.replaceAll(List.copyOf(byKey.keySet()), () -> byKey);
        TransactionRunner.afterCommit(() -> byKey.keySet().forEach(key -> countChange(key.provider())));
    }

    /** After the commit, evicts the queues, but updates the copies of those that were only purged. */
    void replaceAll(List<Queue> before, Map<Long, PurgedQueue> purged) {
        List<QueueKey> keys = before.stream().map(Queue::key).toList();
        cache.replaceAll(keys, () -> {
            Map<QueueKey, Queue> updated = new HashMap<>();
            for (Queue queue : before) {
                PurgedQueue change = purged.get(queue.id());
                if (change != null) {
                    cachedVersion(queue.key(), queue.id(), change.previousVersion())
                            .ifPresent(previous -> updated.put(queue.key(), change.applyTo(previous)));
                }
            }
            return updated;
        });
        TransactionRunner.afterCommit(() -> keys.forEach(key -> countChange(key.provider())));
    }

    void forget(QueueKey key) {
        cache.evict(key);
        countChange(key.provider());
    }

    /** A restored database may have been edited, so its versions prove nothing. */
    @EventListener(DatabaseReplacedEvent.class)
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void clear() {
        cache.clear();
    }

    /** Evicts the queues that have changed since the last call. Returns whether any queue has, cached or not. */
    boolean refresh() {
        boolean changed = cache.evictIfChanged(loader.changeNumber(), cached -> {
            Set<QueueVersion> current =
                    loader.versions(cached.stream().map(Queue::id).toList());
            return queue -> current.contains(QueueVersion.of(queue));
        });
        if (changed) {
            Stream.of(Provider.values()).forEach(this::countChange);
        }
        return changed;
    }

    private static long weight(Queue queue) {
        return DefinitionWeights.of(
                        queue.definition().attributes(), queue.definition().tags())
                + queue.allConsumerGroups().stream()
                        .map(ConsumerGroup::definition)
                        .mapToLong(group -> DefinitionWeights.of(group.attributes(), group.tags()))
                        .sum();
    }

    private static Queue newer(Queue old, Queue fresh) {
        if (old.id() != fresh.id()) {
            return old.id() > fresh.id() ? old : fresh;
        }
        return old.version() > fresh.version() ? old : fresh;
    }
}
