package dev.polyqueue.engine.topic;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.concurrent.Locks;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.CachedCopies;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DefinitionWeights;
import dev.polyqueue.engine.transaction.SharedVersionRead;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Holds this server's one copy of each whole topic, which publishers and all other readers share. After a change, a
 * copy is brought up to date by reading only the subscriptions that have changed.
 */
@Component
public class TopicCache {

    /** Frees the copies of deleted topics, for which nobody may ask again. */
    private static final Duration MAX_UNUSED = Duration.ofMinutes(10);

    private static final int LOCKS = 16;

    /** A topic that outweighed the cache would be loaded for every publish. Only one such topic fits at a time. */
    private static final long MAX_WEIGHT = Math.min(DefinitionWeights.MAX_CACHED / 4 * 3, Integer.MAX_VALUE);

    /** @param checked the highest value of {@link #changes} at which the topic was known to be current */
    private record Copy(Topic topic, AtomicLong checked) {

        Copy newer(Copy other) {
            return other.topic.version() >= topic.version() ? other : this;
        }

        int weight() {
            long bytes = DefinitionWeights.of(
                    topic.definition().attributes(), topic.definition().tags());
            for (Subscription each : topic.subscriptions()) {
                bytes += DefinitionWeights.of(each.definition().attributes(), Map.of())
                        + each.endpoint().address().length();
            }
            return (int) Math.min(bytes, MAX_WEIGHT);
        }
    }

    /** The copies from one database. A restore repeats versions, so a late read must not store its result anew. */
    private record Copies(Cache<Long, Copy> byId, Cache<TopicKey, Long> ids) {

        Copies() {
            this(
                    builder()
                            .maximumWeight(DefinitionWeights.MAX_CACHED)
                            .weigher((Long _, Copy copy) -> copy.weight())
                            .build(),
                    builder().build());
        }

        private static Caffeine<Object, Object> builder() {
            return Caffeine.newBuilder().expireAfterAccess(MAX_UNUSED).executor(Runnable::run);
        }
    }

    private final TopicLoader loader;
    private final SharedVersionRead<TopicVersion> versions;
    private final Duration maxWait;
    private final List<ReentrantLock> locks =
            Stream.generate(ReentrantLock::new).limit(LOCKS).toList();

    /** Increases whenever this server learns that a topic may have changed. */
    private final AtomicLong changes = new AtomicLong();

    private volatile Copies copies = new Copies();
    private volatile long lastChangeNumber = Long.MIN_VALUE;

    TopicCache(TopicLoader loader, DatabaseTimeouts timeouts) {
        this.loader = loader;
        this.versions = new SharedVersionRead<>(loader::versions, timeouts);
        this.maxWait = timeouts.request();
    }

    /** The topic, without asking the database unless this server has learned of a change. See {@link CachedCopies}. */
    Optional<Topic> find(TopicKey key) {
        Optional<Topic> cached =
                Optional.ofNullable(copies.ids().getIfPresent(key)).flatMap(this::cached);
        cached.map(topic -> new TopicVersion(topic.id(), topic.version()))
                .ifPresent(version -> CachedCopies.used(version, () -> confirm(version)));
        return cached.or(() -> findCurrent(key));
    }

    private boolean confirm(TopicVersion version) {
        boolean current = versions.isCurrent(version.id(), version);
        if (!current) {
            changed();
        }
        return current;
    }

    /** Like {@link #find(TopicKey)}, for the topic of a subscription; empty if either no longer exists. */
    Optional<Topic> find(long topicId, long subscriptionId) {
        Predicate<Topic> hasSubscription =
                topic -> topic.subscription(subscriptionId).isPresent();
        return cached(topicId)
                .filter(hasSubscription)
                .or(() -> findCurrent(topicId).filter(hasSubscription));
    }

    /** The topic as it is in the database now. */
    Optional<Topic> findCurrent(TopicKey key) {
        return current(() -> loader.version(key));
    }

    /** Like {@link #findCurrent(TopicKey)}, by ID. */
    Optional<Topic> findCurrent(long id) {
        return current(() -> loader.version(id));
    }

    /** The topic in this version or a later one; empty if it had to be read and no longer exists. */
    Optional<Topic> find(TopicVersion wanted) {
        return atLeast(copies, wanted).map(Copy::topic);
    }

    private Optional<Topic> cached(long id) {
        return Optional.ofNullable(copies.byId().getIfPresent(id))
                .filter(copy -> copy.checked().get() == changes.get())
                .map(Copy::topic);
    }

    private Optional<Topic> current(Supplier<Optional<TopicVersion>> version) {
        Copies known = copies;
        long checked = changes.get(); // first, so that a change that the read misses still counts
        return version.get().flatMap(wanted -> atLeast(known, wanted)).map(copy -> {
            Topic topic = copy.topic();
            copy.checked().accumulateAndGet(checked, Math::max);
            known.ids().put(topic.key(), topic.id());
            return topic;
        });
    }

    /**
     * Simultaneous readers take turns, so that only the first loads the subscriptions. A transaction does not wait,
     * because it holds a connection that the first reader may need.
     */
    private Optional<Copy> atLeast(Copies known, TopicVersion wanted) {
        Copy copy = known.byId().getIfPresent(wanted.id());
        if (copy != null && copy.topic().version() >= wanted.version()) {
            return Optional.of(copy);
        }
        ReentrantLock lock = locks.get(Math.floorMod(wanted.id(), LOCKS));
        if (!lock.isHeldByCurrentThread() && !TransactionSynchronizationManager.isActualTransactionActive()) {
            return Locks.holding(lock, maxWait, () -> atLeast(known, wanted));
        }
        return loader.load(wanted.id(), copy == null ? null : copy.topic()).map(topic -> {
            Copy loaded = new Copy(topic, new AtomicLong(-1));
            TransactionRunner.afterCommit(() -> known.byId().asMap().merge(wanted.id(), loaded, Copy::newer));
            return loaded;
        });
    }

    /** Makes the next use of each copy check its version. Must be called after every change, before its response. */
    public void changed() {
        changes.incrementAndGet();
    }

    @EventListener(DatabaseReplacedEvent.class)
    void clear() {
        copies = new Copies();
    }

    /** Notices the changes of other servers. Blocks for a database round trip. */
    @Scheduled(fixedDelay = 500)
    public void refresh() {
        Copies known = copies;
        known.byId().cleanUp();
        known.ids().cleanUp();
        if (known.byId().asMap().isEmpty()) {
            return; // nothing can be outdated, and a later call still notices the change
        }
        long number = loader.changeNumber();
        if (number != lastChangeNumber) {
            lastChangeNumber = number;
            changed();
        }
    }
}
