package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.ChangeCounter;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads topics and subscriptions from the database. */
@Service
class TopicLoader {

    private final TopicRepository topics;
    private final SubscriptionRepository subscriptions;
    private final EntityManager entities;
    private final ChangeCounter changes;

    TopicLoader(
            TopicRepository topics,
            SubscriptionRepository subscriptions,
            EntityManager entities,
            ChangeCounter changes) {
        this.topics = topics;
        this.subscriptions = subscriptions;
        this.entities = entities;
        this.changes = changes;
    }

    @Transactional(readOnly = true)
    Optional<TopicVersion> version(TopicKey key) {
        return topics.findVersion(key.provider(), key.account(), key.region(), key.name());
    }

    @Transactional(readOnly = true)
    Optional<TopicVersion> version(long id) {
        return topics.findVersion(id);
    }

    /** The current versions of those of the topics that still exist. */
    @Transactional(readOnly = true)
    Set<TopicVersion> versions(List<Long> ids) {
        return topics.findVersions(ids);
    }

    /**
     * Reads a topic. Its version is read first, so a change that the later statements miss has a higher one.
     *
     * @param known an earlier result. Only the subscriptions that have changed since are read
     */
    @Transactional(readOnly = true)
    Optional<Topic> load(long id, @Nullable Topic known) {
        return topics.findById(id).map(this::detach).map(row -> {
            Map<String, Subscription> byName = new TreeMap<>();
            if (known != null) {
                Set<Long> remaining = subscriptions.findIds(id);
                known.subscriptions().stream()
                        .filter(each -> remaining.contains(each.id()))
                        .forEach(each -> byName.put(each.name(), each));
            }
            subscriptions
                    .findByTopicIdAndVersionGreaterThan(id, known == null ? -1 : known.version())
                    .forEach(each -> byName.put(each.name(), detach(each)));
            return row.with(List.copyOf(byName.values()));
        });
    }

    @Transactional(readOnly = true)
    Optional<Subscription> subscription(long topicId, String name) {
        return isStorable(name)
                ? subscriptions.findByTopicIdAndName(topicId, name).map(this::detach)
                : Optional.empty();
    }

    @Transactional(readOnly = true)
    Optional<Subscription> subscriptionLike(long topicId, Subscription.Draft draft) {
        String address = draft.endpoint().address();
        return isStorable(address)
                ? subscriptions
                        .findFirstByTopicIdAndEndpointAndFormat(topicId, address, draft.format())
                        .map(this::detach)
                : Optional.empty();
    }

    /** PostgreSQL accepts no text that contains the null character. */
    static boolean isStorable(String text) {
        return text.indexOf('\0') < 0;
    }

    /** A number that changes whenever a topic changes on any server. */
    @Transactional(readOnly = true)
    public long changeNumber() {
        return changes.read();
    }

    /** Detaches the entity, so that a later lock in the same transaction reads the topic's current state. */
    TopicRow detach(TopicEntity entity) {
        TopicRow row = entity.toRow();
        entities.detach(entity);
        return row;
    }

    Subscription detach(SubscriptionEntity entity) {
        Subscription subscription = entity.toSubscription();
        entities.detach(entity);
        return subscription;
    }
}
