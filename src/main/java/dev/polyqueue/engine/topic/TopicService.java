package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.SubscriptionRepository.Place;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates, changes, lists and deletes topics and their subscriptions. A change takes effect on this server when its
 * transaction commits. Other servers see it within a second, but store no publish by an outdated topic.
 */
@Service
public class TopicService {

    private final TopicRepository repository;
    private final SubscriptionRepository subscriptions;
    private final TopicCache cache;
    private final TopicLoader loader;
    private final PushRepository pushes;
    private final LockedTopic.Store store;
    private final TransactionRunner transactions;
    private final ClockRegistry clocks;

    TopicService(
            TopicRepository repository,
            SubscriptionRepository subscriptions,
            TopicCache cache,
            TopicLoader loader,
            PushRepository pushes,
            ConfirmationStore confirmations,
            ChangeCounter changes,
            DefinitionLimit limit,
            TransactionRunner transactions,
            ClockRegistry clocks) {
        this.repository = repository;
        this.subscriptions = subscriptions;
        this.cache = cache;
        this.loader = loader;
        this.pushes = pushes;
        this.store = new LockedTopic.Store(repository, subscriptions, loader, cache, confirmations, changes, limit);
        this.transactions = transactions;
        this.clocks = clocks;
    }

    /** Reads the topic from the database, without its subscriptions. */
    @Transactional(readOnly = true)
    public Optional<TopicHeader> findHeader(TopicKey key) {
        return repository.find(key).map(loader::detach);
    }

    /** Reads one subscription from the database. */
    public Optional<Subscription> findSubscription(TopicHeader topic, String name) {
        return loader.subscription(topic.id(), name);
    }

    /** Reads the subscription that has the draft's endpoint and format, for an API that allows only one. */
    public Optional<Subscription> findSubscriptionLike(TopicHeader topic, Subscription.Draft draft) {
        return loader.subscriptionLike(topic.id(), draft);
    }

    /** The topic with all its subscriptions, as it is in the database now. All callers share one copy. */
    public Optional<Topic> find(TopicKey key) {
        return cache.findCurrent(key);
    }

    /** The topic, from the cache if possible. */
    public Optional<Topic> findCached(TopicKey key) {
        return cache.find(key);
    }

    /** Creates the topic; empty if the key is taken (the caller then compares with {@link #find}). */
    @Transactional
    public Optional<Topic> create(TopicKey key, TopicDefinition definition) {
        TransactionRunner.afterCommit(cache::changed); // another server may have deleted a topic with this key
        if (loader.version(key).isPresent()) {
            return Optional.empty();
        }
        TopicRow created = loader.detach(repository.saveAndFlush(new TopicEntity(key, definition, now(key))));
        store.limit().check();
        store.changes().raise();
        return Optional.of(created.with(List.of()));
    }

    /**
     * Changes the definition of a topic; empty if it does not exist. The operator may be called more than once, and
     * must not read topics; if it throws, nothing is stored.
     */
    @Transactional
    public Optional<Topic> change(TopicKey key, UnaryOperator<TopicDefinition> change) {
        return edit(key, locked -> locked.define(change.apply(locked.header().definition())));
    }

    /** Deletes the topic with its subscriptions and their pending pushes; false if it did not exist. */
    @Transactional
    public boolean delete(TopicKey key) {
        TransactionRunner.afterCommit(cache::changed); // even if another server has deleted it
        Optional<TopicEntity> found = repository.lock(key);
        found.ifPresent(topic -> {
            repository.delete(topic);
            repository.flush();
            store.changes().raise();
        });
        return found.isPresent();
    }

    /** Loads a page of topics with their definitions. Prefer {@link #listNames}. */
    @Transactional(readOnly = true)
    public List<TopicHeader> list(TopicListing listing) {
        return repository
                .findPage(
                        listing.provider(),
                        listing.account(),
                        listing.region(),
                        Objects.requireNonNullElse(listing.after(), ""),
                        listing.prefix(),
                        Limit.of(listing.limit()))
                .stream()
                .<TopicHeader>map(loader::detach)
                .toList();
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
    public List<TopicSubscription> listSubscriptions(
            Provider provider, String region, String attribute, String value, long afterId, int limit) {
        List<Place> places = transactions.call(
                () -> subscriptions.findPage(provider, region, attribute, value, afterId, Limit.of(limit)));
        List<TopicSubscription> found = new ArrayList<>();
        for (Place place : places) {
            cache.find(new TopicVersion(place.topicId(), place.topicVersion()))
                    .flatMap(topic -> topic.subscription(place.id())
                            .map(subscription -> new TopicSubscription(topic.key(), subscription)))
                    .ifPresent(found::add);
        }
        if (places.size() == limit && found.size() < limit) { // some were removed meanwhile, but the list goes on
            long lastId = places.get(limit - 1).id();
            found.addAll(listSubscriptions(provider, region, attribute, value, lastId, limit - found.size()));
        }
        return found;
    }

    /** Whether a subscription uses the queue as its dead-letter queue. */
    @Transactional(readOnly = true)
    public boolean isDeadLetterQueue(QueueKey queue) {
        return subscriptions.countWithDeadLetterQueue(queue.provider(), queue.account(), queue.region(), queue.name())
                > 0;
    }

    /**
     * Finds topics whose name contains the text, ignoring case, sorted by name.
     *
     * @param accounts null for all accounts
     */
    public List<Topic> search(@Nullable Set<String> accounts, String part, int limit) {
        return stream(accounts, part, limit).toList();
    }

    /** Like {@link #search}, but loads one topic at a time, for a caller that keeps only a summary of each. */
    public Stream<Topic> stream(@Nullable Set<String> accounts, String part, int limit) {
        return versions(accounts, part, limit).stream().flatMap(version -> cache.find(version).stream());
    }

    private List<TopicVersion> versions(@Nullable Set<String> accounts, String part, int limit) {
        Set<String> chosen = Objects.requireNonNullElse(accounts, Set.of());
        if (!TopicLoader.isStorable(part)) {
            return List.of();
        }
        return transactions.call(() -> chosen.size() == 1
                ? repository.searchIn(chosen.iterator().next(), part, Limit.of(limit))
                : repository.search(accounts == null, chosen, part, Limit.of(limit)));
    }

    /**
     * Locks a topic and lets the function read and change it and its subscriptions; empty if the topic does not exist.
     * The function must follow the same rules as the operator of {@link #change}.
     */
    @Transactional
    public <T> Optional<T> edit(TopicKey key, Function<LockedTopic, T> edit) {
        return repository.lock(key).map(topic -> edit.apply(new LockedTopic(topic, now(key), store)));
    }

    /**
     * Adds a subscription, which gets the messages published from now on; empty if the topic does not exist or the name
     * is taken.
     */
    @Transactional
    public Optional<Subscription> subscribe(TopicKey key, Subscription.Draft draft) {
        return edit(key, Function.identity())
                .filter(locked -> locked.subscription(draft.name()).isEmpty())
                .map(locked -> locked.subscribe(draft));
    }

    /** Changes a subscription; empty if it does not exist. The operator is called as in {@link #change}. */
    @Transactional
    public Optional<Subscription> changeSubscription(
            TopicKey key, String name, UnaryOperator<Subscription.Definition> change) {
        return edit(key, Function.identity())
                .flatMap(locked ->
                        locked.subscription(name).map(found -> locked.change(found, change.apply(found.definition()))));
    }

    /** Removes a subscription and its pending pushes, if it exists. */
    @Transactional
    public void unsubscribe(TopicKey key, String name) {
        TransactionRunner.afterCommit(cache::changed); // even if another server has removed it
        edit(key, Function.identity())
                .ifPresent(locked -> locked.subscription(name).ifPresent(locked::unsubscribe));
    }

    /** Counts each topic's messages with pending pushes, by topic ID. Topics without any are left out. */
    @Transactional(readOnly = true)
    public Map<Long, Long> messageCounts(List<? extends TopicHeader> topics) {
        return count(topics.stream().map(TopicHeader::id).toList());
    }

    /** Like {@link #messageCounts(List)}, for the topics that {@link #search} finds. */
    @Transactional(readOnly = true)
    public Map<Long, Long> messageCounts(@Nullable Set<String> accounts, String part, int limit) {
        return count(
                versions(accounts, part, limit).stream().map(TopicVersion::id).toList());
    }

    private Map<Long, Long> count(List<Long> topicIds) {
        return topicIds.isEmpty() ? Map.of() : pushes.count(topicIds);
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

    private Instant now(TopicKey key) {
        return Instant.ofEpochMilli(clocks.now(key.account()));
    }
}
