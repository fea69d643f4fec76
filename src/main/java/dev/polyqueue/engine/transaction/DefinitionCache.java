package dev.polyqueue.engine.transaction;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Caches things whose changes the {@link ChangeCounter} counts, such as queues. Unlike a general-purpose
 * cache, it stores a value only after the reading transaction has committed, and only if nothing was evicted meanwhile.
 * Missing values are not cached.
 */
public final class DefinitionCache<K, V> {

    private final BinaryOperator<V> newer;
    private final ToLongFunction<V> weigher;
    private final Map<K, V> values = new ConcurrentHashMap<>();
    private final AtomicLong evictions = new AtomicLong();
    private volatile long lastChangeNumber = Long.MIN_VALUE;

    /** The weight of all values that were stored since the cache was last cleared, even if they have been evicted. */
    private long storedWeight;

    /**
     * @param newer chooses between the cached value and one that has just been read, in that order
     * @param weigher see {@link DefinitionWeights}. A full cache starts over
     */
    public DefinitionCache(BinaryOperator<V> newer, ToLongFunction<V> weigher) {
        this.newer = newer;
        this.weigher = weigher;
    }

    public Optional<V> cached(K key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Reads a value, even if one is cached, and caches it. */
    public Optional<V> load(K key, Supplier<Optional<V>> reader) {
        return loadAll(_ -> key, () -> reader.get().stream().toList()).stream().findFirst();
    }

    /** Like {@link #load}, for several values. */
    public List<V> loadAll(Function<V, K> keyOf, Supplier<List<V>> reader) {
        long before = evictions.get();
        List<V> found = reader.get();
        TransactionRunner.afterCommit(() -> found.forEach(value -> store(keyOf.apply(value), value, before)));
        return found;
    }

    /** Evicts keys after the commit, and caches the values that the transaction has written, as if it had read them. */
    public void replaceAll(List<K> keys, Supplier<Map<K, V>> writer) {
        long before = evictions.get();
        Map<K, V> written = writer.get();
        TransactionRunner.afterCommit(() -> {
            keys.forEach(this::evict);
            written.forEach((key, value) -> store(key, value, before + keys.size())); // only its own evictions
        });
    }

    /** The check and the write are atomic, so that no other thread sees an outdated value. */
    private synchronized void store(K key, V value, long expectedEvictions) {
        if (evictions.get() == expectedEvictions) {
            if (storedWeight > DefinitionWeights.MAX_CACHED) {
                clear();
            }
            storedWeight += weigher.applyAsLong(value);
            values.merge(key, value, newer);
        }
    }

    public synchronized void evict(K key) {
        evictions.incrementAndGet();
        values.remove(key);
    }

    /** Evicts an outdated value, unless another has already replaced it. */
    public synchronized void evict(K key, V outdated) {
        evictions.incrementAndGet();
        values.remove(key, outdated);
    }

    public synchronized void clear() {
        evictions.incrementAndGet();
        values.clear();
        storedWeight = 0;
    }

    /**
     * Evicts the outdated values if the number differs from that of the last call, and returns whether it does.
     *
     * @param changeNumber from {@link ChangeCounter#read}
     * @param check gets the cached values, and may read the database to tell which are current
     */
    public boolean evictIfChanged(long changeNumber, Function<Collection<V>, Predicate<V>> check) {
        if (changeNumber == lastChangeNumber) {
            return false;
        }
        Map<K, V> cached;
        synchronized (this) {
            evictions.incrementAndGet(); // keeps out the values that are being read now, which the check would miss
            cached = Map.copyOf(values);
        }
        Predicate<V> isCurrent = check.apply(cached.values());
        cached.forEach((key, value) -> {
            if (!isCurrent.test(value)) {
                evict(key, value);
            }
        });
        lastChangeNumber = changeNumber;
        return true;
    }
}
