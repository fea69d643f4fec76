package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.Attributes;
import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * A topic whose row is locked by the current transaction; see {@link TopicService#edit}. All changes are committed
 * together. If there are none, nothing is written and no cache is cleared.
 */
public final class LockedTopic {

    private final TopicEntity entity;
    private final Instant now;
    private final Runnable save;
    private final BiConsumer<Subscription, Publication.Draft> confirmations;

    LockedTopic(
            TopicEntity entity, Instant now, Runnable save, BiConsumer<Subscription, Publication.Draft> confirmations) {
        this.entity = entity;
        this.now = now;
        this.save = save;
        this.confirmations = confirmations;
    }

    /** Returns a snapshot of the topic that includes the changes so far. */
    public Topic topic() {
        return entity.toTopic();
    }

    /** Changes the topic itself, and returns the new snapshot. */
    public Topic define(Topic.TopicDefinition definition) {
        entity.define(definition, now);
        save.run();
        return topic();
    }

    /** @throws IllegalArgumentException if the name is taken */
    public Subscription subscribe(Subscription.Draft draft) {
        SubscriptionEntity subscription = new SubscriptionEntity(entity, draft, now);
        if (entity.subscriptions().putIfAbsent(draft.name(), subscription) != null) {
            throw new IllegalArgumentException("the subscription " + draft.name() + " exists");
        }
        save.run();
        return subscription.toSubscription();
    }

    /** Changes a subscription. Writes nothing if the definition is unchanged. */
    public Subscription change(Subscription subscription, Subscription.Definition definition) {
        SubscriptionEntity stored =
                Objects.requireNonNull(entity.subscriptions().get(subscription.name()));
        if (!stored.definition().equals(definition)) {
            stored.define(definition, now);
            save.run();
        }
        return stored.toSubscription();
    }

    /** Removes a subscription and its pending pushes, including confirmations. */
    public void unsubscribe(Subscription subscription) {
        if (entity.subscriptions().remove(subscription.name()) != null) {
            save.run();
        }
    }

    /**
     * Makes many changes at once, which costs far less than one at a time.
     *
     * @param removed subscriptions to remove first, as by {@link #unsubscribe}
     * @param drafts subscriptions to add. If the name is taken, that subscription gets the draft's definition instead
     */
    public void revise(Collection<Subscription> removed, Collection<Subscription.Draft> drafts) {
        removed.forEach(subscription -> entity.subscriptions().remove(subscription.name()));
        if (!removed.isEmpty()) {
            save.run(); // otherwise Hibernate inserts first, while the names are still taken
        }
        for (Subscription.Draft draft : drafts) {
            SubscriptionEntity stored = entity.subscriptions().get(draft.name());
            if (stored == null) {
                entity.subscriptions().put(draft.name(), new SubscriptionEntity(entity, draft, now));
            } else {
                stored.define(draft.definition(), now);
            }
        }
        if (!drafts.isEmpty()) {
            save.run();
        }
    }

    /**
     * Stores a message that tells one subscriber about its subscription. It is pushed after the commit and retried like
     * any other, but never becomes a dead letter.
     *
     * @param origin as in {@link Publication.Draft}
     */
    public void confirm(Subscription subscription, byte[] body, Attributes attributes, String origin) {
        confirmations.accept(subscription, new Publication.Draft(body, attributes, null, origin, true));
    }
}
