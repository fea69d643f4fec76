package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.Transactions;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A cache of topics and their subscriptions that is cleared when a topic changes on any server. */
@Component
public class TopicCache {

    private final TopicLoader loader;
    private final Map<TopicKey, Topic> byKey = new ConcurrentHashMap<>();
    private final Map<Long, Topic> byId = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();
    private volatile long lastChangeNumber = Long.MIN_VALUE;

    TopicCache(TopicLoader loader) {
        this.loader = loader;
    }

    /** The topic, from the cache if possible. */
    Optional<Topic> find(TopicKey key) {
        Topic known = byKey.get(key);
        return known != null ? Optional.of(known) : read(() -> loader.find(key));
    }

    /** The topic with the given subscription, from the cache if possible; empty if either no longer exists. */
    Optional<Topic> find(long topicId, long subscriptionId) {
        Topic known = byId.get(topicId);
        if (known != null && known.subscription(subscriptionId).isPresent()) {
            return Optional.of(known);
        }
        return read(() -> loader.find(topicId))
                .filter(topic -> topic.subscription(subscriptionId).isPresent());
    }

    /** Clears the cache. Must be called after every change. */
    public void clear() {
        changes.incrementAndGet();
        byKey.clear();
        byId.clear();
    }

    /** Clears the cache if any topic has changed since the last call. Blocks for a database round trip. */
    @Scheduled(fixedDelay = 500)
    public void refresh() {
        if (byKey.isEmpty() && byId.isEmpty()) {
            return; // nothing can be outdated, and a later call still notices the change
        }
        long number = loader.changeNumber();
        if (number != lastChangeNumber) {
            lastChangeNumber = number;
            clear();
        }
    }

    private Optional<Topic> read(Supplier<Optional<Topic>> lookup) {
        long before = changes.get();
        Optional<Topic> found = lookup.get();
        // Cached only after the commit, because an uncommitted change may still be rolled back.
        found.ifPresent(topic -> Transactions.afterCommit(() -> remember(topic, before)));
        return found;
    }

    private void remember(Topic topic, long expectedChanges) {
        byKey.put(topic.key(), topic);
        byId.put(topic.id(), topic);
        if (changes.get() != expectedChanges) { // a topic changed during the read, so this may be outdated
            byKey.remove(topic.key());
            byId.remove(topic.id());
        }
    }
}
