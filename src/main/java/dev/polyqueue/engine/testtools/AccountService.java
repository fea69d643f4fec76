package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.TopicCache;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Deletes, empties and inspects what an account owns. On this server a change takes effect at the commit: waiting
 * receives continue on the new consumer groups, or fail if their queue is gone. Functions and mappings follow at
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
    private final List<DeletionRecords> deletions;

    AccountService(
            AccountRepository repository,
            DueMessageRepository dueMessages,
            QueueService queues,
            ActiveConsumerGroupRepository active,
            TopicCache topics,
            ChangeCounter changes,
            List<DeletionRecords> deletions) {
        this.repository = repository;
        this.dueMessages = dueMessages;
        this.queues = queues;
        this.active = active;
        this.topics = topics;
        this.changes = changes;
        this.deletions = List.copyOf(deletions);
    }

    /** Returns the accounts that have any stored data. */
    public Set<String> all() {
        return repository.allAccounts();
    }

    /** Deletes all queues, topics, functions, mappings and tasks of an account. */
    public void delete(String account) {
        List<Queue> before = queues.outlines(account);
        repository.delete(account);
        replaced(before, List.of(), Set.of());
    }

    /**
     * Deletes an account's messages, deduplication IDs, pushes, tasks, attached functions and {@link DeletionRecords}.
     * Queues, consumer groups, topics and subscriptions remain, and receivers keep waiting.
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
            topics.changed();
            queues.replaced(before, after);
        });
    }

    /**
     * Counts the messages that become visible or expire between two times of the account's clock, in epoch
     * milliseconds.
     */
    public Due due(String account, long now, long until) {
        return dueMessages.count(account, now, until);
    }

    /** Removes a limited number of an account's messages that have expired by the given time, and returns how many. */
    public int removeExpired(String account, long now) {
        return dueMessages.removeExpired(account, now);
    }
}
