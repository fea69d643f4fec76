package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.QueueRepository.Listed;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.data.domain.Limit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates, changes, lists and deletes queues and their consumer groups.
 *
 * <p>Every change first locks the queue's row, so changes to the same queue run one after another. A change takes
 * effect on this server when its transaction commits. Other servers notice it when they are notified, at their next
 * {@link #refresh()}, or when they send a message to the queue or are about to refuse a request for it.
 */
@Service
public class QueueService {

    private final QueueRepository repository;
    private final QueueMessageRepository messages;
    private final ActiveConsumerGroupRepository active;
    private final QueueLoader loader;
    private final QueueCache cache;
    private final ChangeCounter changes;
    private final DefinitionLimit limit;
    private final ClockRegistry clocks;
    private final List<QueueListener> listeners;
    private final WakeupNotifier wakeupNotifier;

    /** Whether a listener has failed in the latest {@link #refresh()}, so that the next one must call them again. */
    private boolean listenersAreBehind;

    QueueService(
            QueueRepository repository,
            QueueMessageRepository messages,
            ActiveConsumerGroupRepository active,
            QueueLoader loader,
            QueueCache cache,
            ChangeCounter changes,
            DefinitionLimit limit,
            ClockRegistry clocks,
            List<QueueListener> listeners,
            WakeupNotifier wakeupNotifier) {
        this.repository = repository;
        this.messages = messages;
        this.active = active;
        this.loader = loader;
        this.cache = cache;
        this.changes = changes;
        this.limit = limit;
        this.clocks = clocks;
        this.listeners = List.copyOf(listeners);
        this.wakeupNotifier = wakeupNotifier;
        wakeupNotifier.onQueuesChanged(this::refresh);
    }

    /** Finds a queue, from the cache if possible. */
    public Optional<Queue> find(QueueKey key) {
        return QueueBatch.rulesOut(key) ? Optional.empty() : cache.find(key);
    }

    /** Whether {@link #find} would answer without the database. */
    public boolean isCached(QueueKey key) {
        return cache.cached(key).isPresent();
    }

    /** Returns the current state of a queue after the given copy has turned out to be outdated. */
    public Optional<Queue> findAgain(Queue queue) {
        cache.invalidate(queue);
        return cache.find(queue.key());
    }

    /** Like {@link #find}, but sees at once what another server has changed. */
    @Transactional(readOnly = true)
    public Optional<Queue> findCurrent(QueueKey key) {
        return cache.find(key)
                .flatMap(queue -> loader.versions(List.of(queue.id())).contains(QueueVersion.of(queue))
                        ? Optional.of(queue)
                        : findAgain(queue));
    }

    /** Reads a queue from the database, and keeps others from changing it until the transaction ends. */
    @Transactional
    public Optional<Queue> lock(QueueKey key) {
        return repository.findForUpdateByQueueKey(key).map(QueueEntity::toQueue);
    }

    /** Creates the queue; empty if the key is taken (the caller then compares with {@link #find}). */
    @Transactional
    public Optional<Queue> create(QueueDraft draft) {
        if (!QueueBatch.rulesOut(draft.key()) && repository.existsByQueueKey(draft.key())) {
            return Optional.empty();
        }
        Queue created = loader.detach(repository.saveAndFlush(
                new QueueEntity(draft, now(draft.key()), clocks.service().now())));
        limit.check();
        QueueBatch.current().ifPresentOrElse(batch -> batch.add(created), () -> {
            active.add(created);
            announce(List.of(created));
        });
        return Optional.of(created);
    }

    /**
     * Runs changes that may create many queues in one transaction, with fewer statements for each.
     * They must not pause these queues, or send to them.
     */
    @Transactional
    public void inBatch(Runnable work) {
        List<Queue> created = QueueBatch.run(loader, work);
        if (!created.isEmpty()) {
            active.activateAll(created.stream().map(Queue::id).collect(Collectors.toCollection(TreeSet::new)));
            announce(created);
        }
    }

    private void announce(List<Queue> created) {
        changes.raise();
        cache.created(created);
    }

    /**
     * Changes the definition of a queue; empty if it does not exist. The operator may be called more than once; if it
     * throws, nothing is stored.
     */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public Optional<Queue> change(QueueKey key, UnaryOperator<QueueDefinition> change) {
        return revise(key, queue -> Optional.of(Revision.of(queue).withDefinition(change.apply(queue.definition()))));
    }

    /**
     * Changes a queue and its consumer groups in one step. The function gets the current state of the queue and may be
     * called more than once; if it throws, nothing is stored. A new delay applies to the messages already waiting in an
     * SQS FIFO queue (SQS contract 5.4).
     *
     * @return empty if the queue does not exist or the function returns empty
     */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public Optional<Queue> revise(QueueKey key, Function<Queue, Optional<Revision>> revision) {
        Optional<Queue> revised = reviseState(key, revision);
        limit.check();
        return revised;
    }

    /**
     * Like {@link #revise}, but exempt from the {@link DefinitionLimit}. Only for an API's own bookkeeping of bounded
     * size, such as marking a queue as being deleted.
     */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public Optional<Queue> reviseState(QueueKey key, Function<Queue, Optional<Revision>> revision) {
        return lockForChange(key).flatMap(entity -> {
            Queue before = entity.toQueue();
            return revision.apply(before).map(change -> apply(loader.managed(entity), before, change));
        });
    }

    private Queue apply(QueueEntity entity, Queue before, Revision change) {
        Instant now = now(before.key());
        entity.define(change.definition(), now);
        change.changed()
                .forEach((name, definition) -> entity.consumerGroup(name).define(definition, now));
        change.added().forEach(group -> entity.add(group, now));
        Queue after = save(entity); // locks the consumer groups before their message groups, as a send does
        Duration delay = change.definition().settings().delay();
        if (before.isFifo()
                && before.key().provider().delaysFifoRetroactively()
                && !delay.equals(before.settings().delay())) {
            messages.delayWaiting(before, delay, now.toEpochMilli());
        }
        afterCommit(listener -> listener.changed(after));
        return after;
    }

    /** Replaces a queue's pauses with those that the function makes of its current state; empty if it is gone. */
    @Transactional
    Optional<Queue> changePauses(QueueKey key, Function<Queue, List<Pause>> change) {
        return lockForChange(key).map(entity -> {
            entity.pause(change.apply(entity.toQueue()));
            Queue after = save(entity);
            afterCommit(listener -> listener.changed(after));
            return after;
        });
    }

    /** Deletes the queue with its messages and fails its waiting receives; false if it did not exist. */
    @Transactional
    public boolean delete(QueueKey key) {
        Optional<QueueEntity> found = lockForChange(key);
        found.ifPresent(entity -> {
            Queue queue = entity.toQueue();
            messages.discard(queue, queue.allConsumerGroups(), clocks.service().now());
            active.deactivate(queue.id());
            repository.delete(entity);
            repository.flush();
            changes.raise();
            afterCommit(listener -> listener.deleted(queue));
        });
        return found.isPresent();
    }

    /** Deletes all messages of the queue (visible, delayed and in flight) and its deduplication history. */
    @Transactional
    public Optional<Queue> purge(QueueKey key) {
        return purge(key, _ -> true);
    }

    /** Purges only the chosen consumer groups and dead-letter groups; empty if the queue does not exist. */
    @Transactional
    public Optional<Queue> purge(QueueKey key, Predicate<ConsumerGroup> chosen) {
        return lockForChange(key).map(entity -> {
            Queue before = entity.toQueue();
            List<ConsumerGroup> consumerGroups =
                    before.allConsumerGroups().stream().filter(chosen).toList();
            if (consumerGroups.isEmpty()) {
                return before;
            }
            remove(entity, before, consumerGroups);
            repository.flush(); // otherwise Hibernate inserts first, while the names are still taken
            consumerGroups.forEach(entity::addEmpty);
            entity.pause(before.pauses());
            return saveWithNewConsumerGroups(entity, before);
        });
    }

    /**
     * Removes a consumer group with its messages and its dead-letter group; empty if there is none or it is the primary
     * one.
     */
    @Transactional
    public Optional<Queue> removeConsumerGroup(QueueKey key, String name) {
        return lockForChange(key).flatMap(entity -> {
            Queue before = entity.toQueue();
            return before.consumerGroup(name)
                    .filter(consumerGroup -> !consumerGroup.primary())
                    .map(consumerGroup -> {
                        remove(
                                entity,
                                before,
                                Stream.concat(Stream.of(consumerGroup), before.deadLetterGroup(consumerGroup).stream())
                                        .toList());
                        entity.define(before.definition(), now(key));
                        return saveWithNewConsumerGroups(entity, before);
                    });
        });
    }

    private void remove(QueueEntity entity, Queue queue, List<ConsumerGroup> consumerGroups) {
        messages.discard(queue, consumerGroups, clocks.service().now());
        consumerGroups.forEach(entity::remove);
    }

    private Queue saveWithNewConsumerGroups(QueueEntity entity, Queue before) {
        Queue after = save(entity);
        afterCommit(listener -> listener.consumerGroupsReplaced(before, after));
        return after;
    }

    /**
     * Locks a queue. After the commit, all servers evict their cached copy, even if the transaction found no queue or
     * changed nothing.
     */
    private Optional<QueueEntity> lockForChange(QueueKey key) {
        TransactionRunner.afterCommit(() -> {
            cache.forget(key);
            wakeupNotifier.notifyQueuesChanged();
        });
        return repository.findForUpdateByQueueKey(key);
    }

    private Queue save(QueueEntity entity) {
        entity.raiseVersion(clocks.service().now());
        repository.flush();
        Queue saved = entity.toQueue();
        active.activate(saved);
        changes.raise();
        return saved;
    }

    private void afterCommit(Consumer<QueueListener> event) {
        TransactionRunner.afterCommit(() -> listeners.forEach(event));
    }

    private Instant now(QueueKey key) {
        return Instant.ofEpochMilli(clocks.now(key.account()));
    }

    /**
     * Updates the caches and listeners after a committed change to several queues, such as resetting an account.
     *
     * @param before the outlines of the account's queues before the change
     */
    public void replaced(String account, List<Queue> before) {
        Map<Long, Queue> remaining = before.stream().collect(Collectors.toMap(Queue::id, queue -> queue));
        wakeupNotifier.notifyQueuesChanged();
        // Whole queues, because waiting receivers keep them
        cache.forEach(account, now -> {
            Queue old = remaining.remove(now.id());
            if (old != null) {
                listeners.forEach(listener -> listener.consumerGroupsReplaced(old, now));
            }
        });
        remaining.values().forEach(queue -> listeners.forEach(listener -> listener.deleted(queue)));
    }

    /**
     * Makes the cache follow the current transaction, which has deleted or purged queues with SQL. Call
     * {@link #replaced} after the commit.
     *
     * @param purged by queue ID
     */
    public void replacing(List<Queue> before, Map<Long, PurgedQueue> purged) {
        cache.replaceAll(before, purged);
    }

    /**
     * A page of queues as they are in the database now. It loads the definitions that are not cached, which can be
     * large, so prefer {@link #listNames}.
     */
    @Transactional(readOnly = true)
    public List<Queue> list(QueueListing listing) {
        List<Listed> page = repository.findPage(
                listing.provider(),
                listing.account(),
                listing.region(),
                Objects.requireNonNullElse(listing.after(), ""),
                listing.prefix(),
                Limit.of(listing.limit()));
        return cache.findAll(listing, page);
    }

    /** Reads only the names of a page of queues. */
    @Transactional(readOnly = true)
    public List<String> listNames(QueueListing listing) {
        return names(listing, null);
    }

    /** Like {@link #listNames}, for the queues that use the given dead-letter queue. */
    @Transactional(readOnly = true)
    public List<String> listSourceNames(QueueListing listing, String deadLetterQueue) {
        return names(listing, deadLetterQueue);
    }

    private List<String> names(QueueListing listing, @Nullable String deadLetterQueue) {
        return repository.findPageOfNames(
                listing.provider(),
                listing.account(),
                listing.region(),
                Objects.requireNonNullElse(listing.after(), ""),
                listing.prefix(),
                deadLetterQueue,
                Limit.of(listing.limit()));
    }

    /**
     * Reads an account's oldest queue of this name from the database.
     *
     * @param region null for any region
     */
    @Transactional(readOnly = true)
    public Optional<Queue> findOldest(Provider provider, String account, @Nullable String region, String name) {
        return repository.findOldest(provider, account, region, name).map(loader::detach);
    }

    /** All queues of an account, in any API and region. Needs {@link DefinitionLimit#checkLoadable} first. */
    @Transactional(readOnly = true)
    public List<Queue> ofAccount(String account) {
        return detach(repository.findByQueueKeyAccountOrderById(account));
    }

    /**
     * The {@linkplain Queue#outline outlines} of an account's queues, in any API and region, sorted by ID.
     *
     * @param account null for all accounts
     */
    @Transactional(readOnly = true)
    public List<Queue> outlines(@Nullable String account) {
        List<Queue> outlines = new ArrayList<>();
        cache.forEach(account, queue -> outlines.add(queue.outline()));
        outlines.sort(Comparator.comparingLong(Queue::id));
        return outlines;
    }

    /**
     * Searches all accounts for the queues that match either parameter, or that have a consumer group that does.
     *
     * @param address a text that contains the name, such as a URL
     * @param part a part of an attribute, without characters that JSON escapes
     */
    @Transactional(readOnly = true)
    public List<Queue> search(String address, String part) {
        // PostgreSQL accepts no text that contains the null character
        return detach(repository.search(address.replace("\0", ""), part));
    }

    private List<Queue> detach(List<QueueEntity> entities) {
        return entities.stream().map(loader::detach).toList();
    }

    /** The regions in which a provider has queues, in alphabetical order. */
    @Transactional(readOnly = true)
    public List<String> regions(Provider provider) {
        return repository.findRegions(provider);
    }

    /**
     * Another region in which the account has a queue of this name; the first in alphabetical order. Empty if the queue
     * itself exists.
     */
    @Transactional(readOnly = true)
    public Optional<String> otherRegionOf(QueueKey key) {
        return repository.findOtherRegion(key.provider(), key.account(), key.region(), key.name());
    }

    /** A number that changes whenever a queue changes on any server. */
    public long changeNumber() {
        return loader.changeNumber();
    }

    /** Picks up the changes that other servers or a restore have made. */
    @Scheduled(fixedDelay = 500)
    @EventListener(DatabaseReplacedEvent.class)
    public synchronized void refresh() {
        boolean changed = cache.refresh();
        if (changed || listenersAreBehind) {
            listenersAreBehind = true;
            listeners.forEach(QueueListener::someChanged);
            listenersAreBehind = false;
        }
    }
}
