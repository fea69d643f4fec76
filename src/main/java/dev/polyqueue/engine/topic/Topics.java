package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicStore.TopicListing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The use cases for topics and subscriptions. Changes made through this object are visible on this node immediately and
 * apply to publications on other nodes within a second. Calls block for one or more database round trips, except
 * {@link #known} for a cached topic.
 */
public final class Topics {

    private final TopicStore store;
    private final PushService pushes;
    private final TopicCache known;
    private final Clocks clocks;

    public Topics(TopicStore store, PushService pushes, TopicCache known, Clocks clocks) {
        this.store = store;
        this.pushes = pushes;
        this.known = known;
        this.clocks = clocks;
    }

    /** Reads the topic from the store. */
    public Optional<Topic> find(TopicKey key) {
        return store.find(key);
    }

    /** The topic, from the cache if possible. */
    public Optional<Topic> known(TopicKey key) {
        return known.find(key);
    }

    /** Creates the topic; empty if the key is taken (the caller then compares with {@link #find}). */
    public Optional<Topic> create(TopicKey key, TopicDefinition definition) {
        return store.create(key, definition, clocks.now(key.account()));
    }

    /**
     * Changes the definition of a topic; empty if it does not exist. The operator may be called more than once; if it
     * throws, nothing is stored.
     */
    public Optional<Topic> change(TopicKey key, UnaryOperator<TopicDefinition> change) {
        return changed(store.change(key, change, clocks.now(key.account())));
    }

    /** Deletes the topic with its subscriptions and their pending pushes; false if it did not exist. */
    public boolean delete(TopicKey key) {
        boolean deleted = store.delete(key);
        known.forgetAll();
        return deleted;
    }

    public List<Topic> list(TopicListing listing) {
        return store.list(listing);
    }

    /** Topics of all accounts whose name contains a text in any case, by name. */
    public List<Topic> search(String part, int limit) {
        return store.search(part, limit);
    }

    /** Adds a subscription to messages published from now on; empty if the topic does not exist or the name is taken. */
    public Optional<Topic> subscribe(TopicKey key, Subscription.Draft draft) {
        return changed(store.subscribe(key, draft, clocks.now(key.account())));
    }

    /** Changes a subscription; empty if it does not exist. The operator is called as in {@link #change}. */
    public Optional<Topic> changeSubscription(
            TopicKey key, String subscription, UnaryOperator<Subscription.Definition> change) {
        return changed(store.change(key, subscription, change, clocks.now(key.account())));
    }

    /** Removes a subscription and its pending pushes; empty if the topic does not exist. */
    public Optional<Topic> unsubscribe(TopicKey key, String subscription) {
        return changed(store.unsubscribe(key, subscription));
    }

    /** How many messages of each topic are still to be pushed. */
    public CompletableFuture<Map<Long, Long>> messageCounts(List<Topic> topics) {
        return topics.isEmpty()
                ? CompletableFuture.completedFuture(Map.of())
                : pushes.count(topics.stream().map(Topic::id).toList());
    }

    /** What the subscriptions of a topic still have to get. Those that have got everything are missing. */
    public CompletableFuture<List<WaitingPushes>> waiting(Topic topic) {
        return topic.subscriptions().isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : pushes.waiting(
                        topic.id(),
                        topic.subscriptions().stream().map(Subscription::id).toList());
    }

    private Optional<Topic> changed(Optional<Topic> after) {
        known.forgetAll();
        return after;
    }
}
