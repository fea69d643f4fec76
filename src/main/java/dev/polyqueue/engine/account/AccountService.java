package dev.polyqueue.engine.account;

import dev.polyqueue.engine.account.AccountRepository.Restored;
import dev.polyqueue.engine.database.ChangeCounter;
import dev.polyqueue.engine.database.DatabaseTimeouts;
import dev.polyqueue.engine.database.Transactions;
import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.TopicCache;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Deletes, keeps and restores everything that an account owns. This server shows a change at once, and moves or ends waiting receives. */
@Service
@Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
public class AccountService {

    private final AccountRepository repository;
    private final DueMessageRepository dueMessages;
    private final QueueService queues;
    private final ActiveConsumerGroupRepository active;
    private final TopicCache topics;
    private final ChangeCounter changes;
    private final Clocks clocks;
    private final List<PendingWork> pendingWork;
    private final List<DeletionRecords> deletions;

    AccountService(
            AccountRepository repository,
            DueMessageRepository dueMessages,
            QueueService queues,
            ActiveConsumerGroupRepository active,
            TopicCache topics,
            ChangeCounter changes,
            Clocks clocks,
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

    /** The accounts of which anything is stored. */
    public Set<String> all() {
        return repository.allAccounts();
    }

    /** Deletes all queues, topics, tasks and snapshots of an account. */
    public void delete(String account) {
        List<Queue> before = queues.ofAccount(account);
        repository.delete(account);
        replaced(before, List.of(), Set.of());
    }

    /**
     * Deletes all messages, deduplication IDs, pushes, tasks, snapshots and records of deletions of an account. Queues,
     * consumer groups, topics and subscriptions remain, and receivers keep waiting.
     */
    public void purge(String account) {
        List<Queue> before = queues.ofAccount(account);
        Set<Long> purged = repository.purge(account);
        deletions.forEach(records -> records.forget(account));
        replaced(before, queues.ofAccount(account), purged);
    }

    /** Deletes the messages of an account's topics that are still to be pushed. */
    public void discardPushes(String account) {
        repository.discardPushes(account);
    }

    /** Keeps the queues with their messages, and the topics with their subscriptions, for {@link #restore}. */
    public Snapshot keep(String account, String name) {
        return repository.keep(account, name, clocks.now(account));
    }

    /** Restores what was kept under a name, any number of times; empty if there is nothing. */
    public Optional<Snapshot> restore(String account, String name) {
        List<Queue> before = queues.ofAccount(account);
        Optional<Restored> restored = repository.restore(account, name, clocks.now(account));
        if (restored.isPresent()) {
            replaced(before, queues.ofAccount(account), restored.get().queueIds());
            pendingWork.forEach(work -> work.finish(account)); // its times are those of the snapshot
        }
        return restored.map(Restored::snapshot);
    }

    /** @param changed the IDs of the queues that this transaction has locked. Others were created since, and may have changed again */
    private void replaced(List<Queue> before, List<Queue> after, Set<Long> changed) {
        after.stream().filter(queue -> changed.contains(queue.id())).forEach(active::activate);
        changes.raise();
        Transactions.afterCommit(() -> {
            topics.forgetAll();
            queues.replaced(before, after);
        });
    }

    /** The snapshots of an account, by name. */
    public List<Snapshot> snapshots(String account) {
        return repository.snapshots(account);
    }

    /** Removes a snapshot; false if it did not exist. */
    public boolean remove(String account, String name) {
        return repository.remove(account, name);
    }

    /** Reports that accounts were used a moment ago, so that their snapshots are kept. */
    public void used(Collection<String> accounts) {
        repository.used(accounts);
    }

    /** Removes the snapshots of accounts that were not used for {@link Snapshot#KEPT}; returns how many. */
    @Scheduled(fixedDelay = 60_000, initialDelay = 60_000)
    public int removeUnused() {
        return repository.removeUnused();
    }

    /** What happens to the messages of an account between two of its times, in epoch milliseconds. */
    public Due due(String account, long now, long until) {
        return dueMessages.count(account, now, until);
    }

    /** Removes all messages of an account whose retention period is over at the given time. */
    public void removeExpired(String account, long now) {
        dueMessages.removeExpired(account, now);
    }
}
