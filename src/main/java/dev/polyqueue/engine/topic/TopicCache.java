package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.DefinitionCache;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A cache of topics and their subscriptions that is cleared when a topic changes on any server. */
@Component
public class TopicCache {

    private final TopicLoader loader;
    private final DefinitionCache<TopicKey, Topic> byKey = new DefinitionCache<>((old, fresh) -> fresh);
    private final DefinitionCache<Long, Topic> byId = new DefinitionCache<>((old, fresh) -> fresh);

    TopicCache(TopicLoader loader) {
        this.loader = loader;
    }

    /** The topic, from the cache if possible. */
    Optional<Topic> find(TopicKey key) {
        return byKey.cached(key).or(() -> byKey.load(key, () -> loader.find(key)));
    }

    /** The topic with the given subscription, from the cache if possible; empty if either no longer exists. */
    Optional<Topic> find(long topicId, long subscriptionId) {
        Predicate<Topic> hasSubscription =
                topic -> topic.subscription(subscriptionId).isPresent();
        return byId.cached(topicId)
                .filter(hasSubscription)
                .or(() -> byId.load(topicId, () -> loader.find(topicId)).filter(hasSubscription));
    }

    /** Clears the cache. Must be called after every change. */
    @EventListener(DatabaseReplacedEvent.class)
    public void clear() {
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
        byKey.clearIfChanged(number);
        byId.clearIfChanged(number);
    }
}
