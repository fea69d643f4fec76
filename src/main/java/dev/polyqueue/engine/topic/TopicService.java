package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates, changes, lists and deletes topics and their subscriptions. A change takes effect on this server when its
 * transaction commits, and on other servers within a second.
 */
@Service
public class TopicService {

    private final TopicRepository repository;
    private final TopicCache cache;
    private final TopicLoader loader;
    private final PushRepository pushes;
    private final ConfirmationStore confirmations;
    private final ChangeCounter changes;
    private final ClockRegistry clocks;

    TopicService(
            TopicRepository repository,
            TopicCache cache,
            TopicLoader loader,
            PushRepository pushes,
            ConfirmationStore confirmations,
            ChangeCounter changes,
            ClockRegistry clocks) {
        this.repository = repository;
        this.cache = cache;
        this.loader = loader;
        this.pushes = pushes;
        this.confirmations = confirmations;
        this.changes = changes;
        this.clocks = clocks;
    }

    /** Reads the topic from the database. */
    @Transactional(readOnly = true)
    public Optional<Topic> find(TopicKey key) {
        return repository.find(key).map(loader::detach);
    }

    /** The topic, from the cache if possible. */
    public Optional<Topic> findCached(TopicKey key) {
        return cache.find(key);
    }

    /** Creates the topic; empty if the key is taken (the caller then compares with {@link #find}). */
    @Transactional
    public Optional<Topic> create(TopicKey key, TopicDefinition definition) {
        TransactionRunner.afterCommit(cache::clear); // another server may have deleted a topic with this key
        return find(key).isPresent()
                ? Optional.empty()
                : Optional.of(save(repository.save(new TopicEntity(key, definition, now(key)))));
    }

    /**
     * Changes the definition of a topic; empty if it does not exist. The operator may be called more than once, and
     * must not read topics; if it throws, nothing is stored.
     */
    @Transactional
    public Optional<Topic> change(TopicKey key, UnaryOperator<TopicDefinition> change) {
        return lock(key).map(topic -> {
            topic.define(change.apply(topic.definition()), now(key));
            return save(topic);
        });
    }

    /** Deletes the topic with its subscriptions and their pending pushes; false if it did not exist. */
    @Transactional
    public boolean delete(TopicKey key) {
        Optional<TopicEntity> found = lock(key);
        found.ifPresent(topic -> {
            repository.delete(topic);
            repository.flush();
            changes.raise();
        });
        return found.isPresent();
    }

    /** Loads a page of topics with all their subscriptions, which can be large. Prefer {@link #listNames}. */
    @Transactional(readOnly = true)
    public List<Topic> list(TopicListing listing) {
        return toTopics(repository.findPage(
                listing.provider(),
                listing.account(),
                listing.region(),
                Objects.requireNonNullElse(listing.after(), ""),
                listing.prefix(),
                Limit.of(listing.limit())));
    }

    /** Reads only the names of a page of topics. */
    @Transactional(readOnly = true)
    public List<String> listNames(TopicListing listing) {
        return repository.findPageOfNames(
                listing.provider(),
                listing.account(),
                listing.region(),
                Objects.requireNonNullElse(listing.after(), ""),
                listing.prefix(),
                Limit.of(listing.limit()));
    }

    /**
     * Lists a region's subscriptions that have the given attribute value, across all accounts, in creation order.
     *
     * @param afterId the ID of the last subscription on the previous page; 0 for the first page
     */
    @Transactional(readOnly = true)
    public List<TopicSubscription> listSubscriptions(
            Provider provider, String region, String attribute, String value, long afterId, int limit) {
        return repository.findSubscriptions(provider, region, attribute, value, afterId, Limit.of(limit)).stream()
                .map(subscription -> new TopicSubscription(subscription.topic().key(), subscription.toSubscription()))
                .toList();
    }

    /** Whether a subscription uses the queue as its dead-letter queue. */
    @Transactional(readOnly = true)
    public boolean isDeadLetterQueue(QueueKey queue) {
        return repository.countSubscriptionsWithDeadLetterQueue(
                        queue.provider(), queue.account(), queue.region(), queue.name())
                > 0;
    }

    /**
     * Finds topics whose name contains the text, ignoring case, sorted by name.
     *
     * @param accounts null for all accounts
     */
    @Transactional(readOnly = true)
    public List<Topic> search(@Nullable Set<String> accounts, String part, int limit) {
        if (part.indexOf('\0') >= 0) { // PostgreSQL accepts no text that contains it
            return List.of();
        }
        return toTopics(
                accounts == null
                        ? repository.findByNameContainingIgnoreCaseOrderByNameAscAccountAscRegionAsc(
                                part, Limit.of(limit))
                        : repository.findByAccountInAndNameContainingIgnoreCaseOrderByNameAscAccountAscRegionAsc(
                                accounts, part, Limit.of(limit)));
    }

    /**
     * Locks a topic and lets the function read and change it and its subscriptions; empty if the topic does not exist.
     * The function must follow the same rules as the operator of {@link #change}.
     */
    @Transactional
    public <T> Optional<T> edit(TopicKey key, Function<LockedTopic, T> edit) {
        return repository
                .lock(key)
                .map(topic -> edit.apply(new LockedTopic(
                        topic,
                        now(key),
                        () -> {
                            TransactionRunner.afterCommit(cache::clear);
                            flush();
                        },
                        (subscription, draft) -> confirmations.store(topic.toTopic(), subscription, draft))));
    }

    /**
     * Adds a subscription, which gets the messages published from now on; empty if the topic does not exist or the name
     * is taken.
     */
    @Transactional
    public Optional<Topic> subscribe(TopicKey key, Subscription.Draft draft) {
        return lock(key)
                .filter(topic -> !topic.subscriptions().containsKey(draft.name()))
                .map(topic -> {
                    topic.subscriptions().put(draft.name(), new SubscriptionEntity(topic, draft, now(key)));
                    return save(topic);
                });
    }

    /** Changes a subscription; empty if it does not exist. The operator is called as in {@link #change}. */
    @Transactional
    public Optional<Topic> changeSubscription(
            TopicKey key, String name, UnaryOperator<Subscription.Definition> change) {
        return lock(key)
                .flatMap(topic -> Optional.ofNullable(topic.subscriptions().get(name))
                        .map(subscription -> {
                            subscription.define(change.apply(subscription.definition()), now(key));
                            return save(topic);
                        }));
    }

    /** Removes a subscription and its pending pushes; empty if the topic does not exist. */
    @Transactional
    public Optional<Topic> unsubscribe(TopicKey key, String name) {
        return lock(key).map(topic -> {
            topic.subscriptions().remove(name);
            return save(topic);
        });
    }

    /** Counts each topic's messages with pending pushes, by topic ID. Topics without any are left out. */
    @Transactional(readOnly = true)
    public Map<Long, Long> messageCounts(List<Topic> topics) {
        return topics.isEmpty()
                ? Map.of()
                : pushes.count(topics.stream().map(Topic::id).toList());
    }

    /** Summarizes the pending pushes of each subscription. Subscriptions without any are left out. */
    @Transactional(readOnly = true)
    public List<WaitingPushes> waiting(Topic topic) {
        return topic.subscriptions().isEmpty()
                ? List.of()
                : pushes.waiting(
                        topic.id(),
                        topic.subscriptions().stream().map(Subscription::id).toList());
    }

    /** Locks a topic. Clears the cache after the commit, even if the transaction found no topic or changed nothing. */
    private Optional<TopicEntity> lock(TopicKey key) {
        TransactionRunner.afterCommit(cache::clear);
        return repository.lock(key);
    }

    private Topic save(TopicEntity topic) {
        flush();
        return topic.toTopic();
    }

    private void flush() {
        repository.flush();
        changes.raise();
    }

    private Instant now(TopicKey key) {
        return Instant.ofEpochMilli(clocks.now(key.account()));
    }

    private List<Topic> toTopics(List<TopicEntity> entities) {
        return entities.stream().map(loader::detach).toList();
    }
}
