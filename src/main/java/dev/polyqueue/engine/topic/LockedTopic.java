package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A topic whose row is locked by the current transaction; see {@link TopicService#edit}. All changes are committed
 * together. If there are none, nothing is written. A change reads and writes only the subscriptions that it names.
 */
public final class LockedTopic {

    /** The beans that a locked topic works with. */
    record Store(
            TopicRepository topics,
            SubscriptionRepository subscriptions,
            TopicLoader loader,
            TopicCache cache,
            ConfirmationStore confirmations,
            ChangeCounter changes,
            DefinitionLimit limit) {}

    private final TopicEntity entity;
    private final long id;
    private final Instant now;
    private final Store store;

    LockedTopic(TopicEntity entity, Instant now, Store store) {
        this.entity = entity;
        this.id = entity.toRow().id();
        this.now = now;
        this.store = store;
    }

    public TopicHeader header() {
        return entity.toRow();
    }

    /** Returns the topic with all its subscriptions and the changes so far. Prefer {@link #header}. */
    public Topic topic() {
        return store.cache()
                .find(new TopicVersion(id, entity.toRow().version()))
                .orElseThrow();
    }

    public Optional<Subscription> subscription(String name) {
        return store.loader().subscription(id, name);
    }

    /** See {@link TopicService#findSubscriptionLike}. */
    public Optional<Subscription> subscriptionLike(Subscription.Draft draft) {
        return store.loader().subscriptionLike(id, draft);
    }

    /** Changes the topic itself, and returns the new snapshot. */
    public Topic define(Topic.TopicDefinition definition) {
        entity.define(definition, now);
        entity.raiseVersion();
        save();
        store.limit().check();
        return topic();
    }

    /** Adds a subscription, whose name must not be taken. */
    public Subscription subscribe(Subscription.Draft draft) {
        SubscriptionEntity added =
                store.subscriptions().save(new SubscriptionEntity(id, draft, now, entity.raiseVersion()));
        save();
        store.limit().check();
        return store.loader().detach(added);
    }

    /** Changes a subscription. Writes nothing if the definition is unchanged. */
    public Subscription change(Subscription subscription, Subscription.Definition definition) {
        Subscription changed = changeState(subscription, definition);
        store.limit().check();
        return changed;
    }

    /**
     * Like {@link #change}, but exempt from the {@link DefinitionLimit}. Only for an API's own bookkeeping of bounded
     * size, such as marking a subscription as confirmed or ended.
     */
    public Subscription changeState(Subscription subscription, Subscription.Definition definition) {
        SubscriptionEntity stored = store.subscriptions()
                .findByTopicIdAndName(id, subscription.name())
                .orElseThrow();
        if (!stored.definition().equals(definition)) {
            stored.define(definition, now, entity.raiseVersion());
            save();
        }
        return store.loader().detach(stored);
    }

    /** Removes a subscription and its pending pushes, including confirmations. */
    public void unsubscribe(Subscription subscription) {
        remove(List.of(subscription));
    }

    /** @param time in epoch milliseconds of the account's clock */
    void removeExpired(long time) {
        remove(store.subscriptions().findByTopicIdAndExpiresAtLessThanEqual(id, Instant.ofEpochMilli(time)).stream()
                .map(store.loader()::detach)
                .toList());
    }

    private void remove(Collection<Subscription> removed) {
        List<Long> ids = removed.stream().map(Subscription::id).toList();
        if (!ids.isEmpty() && store.subscriptions().remove(id, ids) > 0) {
            entity.raiseVersion();
            save();
        }
    }

    /**
     * Makes many changes at once, which costs far less than one at a time.
     *
     * @param removed subscriptions to remove first, as by {@link #unsubscribe}
     * @param drafts subscriptions to add. If the name is taken, that subscription gets the draft's definition instead
     */
    public void revise(Collection<Subscription> removed, Collection<Subscription.Draft> drafts) {
        remove(removed);
        if (drafts.isEmpty()) {
            return;
        }
        Map<String, SubscriptionEntity> byName = new HashMap<>();
        store.subscriptions()
                .findByTopicIdAndNameIn(
                        id, drafts.stream().map(Subscription.Draft::name).toList())
                .forEach(stored -> byName.put(stored.name(), stored));
        long version = entity.raiseVersion();
        for (Subscription.Draft draft : drafts) {
            SubscriptionEntity stored = byName.get(draft.name());
            if (stored == null) {
                byName.put(draft.name(), store.subscriptions().save(new SubscriptionEntity(id, draft, now, version)));
            } else {
                stored.define(draft.definition(), now, version);
            }
        }
        save();
        store.limit().check();
    }

    /**
     * Stores a message that tells one subscriber about its subscription. It is pushed after the commit and retried like
     * any other, but never becomes a dead letter.
     *
     * @param origin as in {@link Publication.Draft}
     */
    public void confirm(Subscription subscription, byte[] body, Attributes attributes, String origin) {
        store.confirmations()
                .store(header(), subscription, new Publication.Draft(body, attributes, null, origin, true));
    }

    private void save() {
        store.topics().saveAndFlush(entity); // merges the entity if a read has detached it
        store.changes().raise();
        TransactionRunner.afterCommit(store.cache()::changed);
    }
}
