package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.testtools.AccountRepository.Restored;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicCache;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Deletes, snapshots and restores everything that an account owns. On this server a change takes effect at the commit:
 * waiting receives continue on the new consumer groups, or fail if their queue is gone. Functions and mappings follow at
 * the next {@link dev.polyqueue.engine.function.FunctionRegistry#refresh}.
 */
@Service
@Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
public class AccountService {

    private final AccountRepository repository;
    private final DueMessageRepository dueMessages;
    private final QueueService queues;
    private final ActiveConsumerGroupRepository active;
    private final TopicCache topics;
    private final ChangeCounter changes;
    private final ClockRegistry clocks;
    private final List<PendingWork> pendingWork;
    private final List<DeletionRecords> deletions;

    AccountService(
            AccountRepository repository,
            DueMessageRepository dueMessages,
            QueueService queues,
            ActiveConsumerGroupRepository active,
            TopicCache topics,
            ChangeCounter changes,
            ClockRegistry clocks,
            List<PendingWork> pendingWork,
            List<DeletionRecords> deletions) {
        this.repository = repository;
        this.dueMessages = dueMessages;
        this.queues = queues;
        this.active = active;
        this.topics = topics;
        this.changes = changes;
        this.clocks = clocks;
        this.pendingWork = List.copyOf(pendingWork);
        this.deletions = List.copyOf(deletions);
    }

    /** Returns the accounts that have any stored data. */
    public Set<String> all() {
        return repository.allAccounts();
    }

    /** Deletes all queues, topics, functions, mappings, tasks and snapshots of an account. */
    public void delete(String account) {
        List<Queue> before = queues.ofAccount(account);
        repository.delete(account);
        replaced(before, List.of(), Set.of());
    }

    /**
     * Deletes an account's messages, deduplication IDs, pushes, tasks, snapshots, attached functions and {@link DeletionRecords}. Queues,
     * consumer groups, topics and subscriptions remain, and receivers keep waiting.
     */
    public void purge(String account) {
        List<Queue> before = queues.ofAccount(account);
        Set<Long> purged = repository.purge(account);
        deletions.forEach(records -> records.forget(account));
        replaced(before, queues.ofAccount(account), purged);
    }

    /** Deletes the pending pushes and the deduplication IDs of an account's topics. */
    public void discardPushes(String account) {
        repository.discardPushes(account);
    }

    /** Takes a snapshot of the queues with their messages, the topics with their subscriptions, and the functions. */
    public Snapshot takeSnapshot(String account, String name) {
        return repository.takeSnapshot(account, name, clocks.now(account));
    }

    /** Restores a snapshot, which can be restored again later; empty if there is none with that name. */
    public Optional<Snapshot> restore(String account, String name) {
        List<Queue> before = queues.ofAccount(account);
        Optional<Restored> restored = repository.restore(account, name, clocks.now(account));
        if (restored.isPresent()) {
            replaced(before, queues.ofAccount(account), restored.get().queueIds());
            pendingWork.forEach(work -> work.finish(account)); // its finish times were not shifted
        }
        return restored.map(Restored::snapshot);
    }

    /**
     * Activates the changed queues, and updates the caches and listeners after the commit.
     *
     * @param changed the IDs of the queues that this transaction has locked. Any other queue was created concurrently,
     *     and our copy of it may already be outdated
     */
    private void replaced(List<Queue> before, List<Queue> after, Set<Long> changed) {
        after.stream().filter(queue -> changed.contains(queue.id())).forEach(active::activate);
        changes.raise();
        TransactionRunner.afterCommit(() -> {
            topics.clear();
            queues.replaced(before, after);
        });
    }

    /** Lists an account's snapshots, sorted by name. */
    public List<Snapshot> snapshots(String account) {
        return repository.snapshots(account);
    }

    /** Removes a snapshot; false if it did not exist. */
    public boolean removeSnapshot(String account, String name) {
        return repository.remove(account, name);
    }

    /** Records that the accounts were just used, which keeps their snapshots from expiring. */
    public void markUsed(Collection<String> accounts) {
        repository.markUsed(accounts);
    }

    /** Removes the snapshots of accounts that have been unused for {@link Snapshot#RETENTION}, and returns how many. */
    @Scheduled(fixedDelay = 60_000, initialDelay = 60_000)
    public int removeUnusedSnapshots() {
        return repository.removeUnused();
    }

    /**
     * Counts the messages that become visible or expire between two times of the account's clock, in epoch
     * milliseconds.
     */
    public Due due(String account, long now, long until) {
        return dueMessages.count(account, now, until);
    }

    /** Removes all messages of an account whose retention period is over at the given time. */
    public void removeExpired(String account, long now) {
        dueMessages.removeExpired(account, now);
    }
}
