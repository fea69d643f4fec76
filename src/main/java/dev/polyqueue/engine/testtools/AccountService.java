package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.queue.PurgedQueue;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.TopicCache;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;

/**
 * Deletes, empties and inspects what an account owns. On this server a change takes effect at the commit: waiting
 * receives continue on the new consumer groups, or fail if their queue is gone. Functions and mappings follow at
 * the next {@link dev.polyqueue.engine.function.FunctionRegistry#refresh}.
 */
@Service
public class AccountService {

    private final AccountRepository repository;
    private final DueMessageRepository dueMessages;
    private final QueueService queues;
    private final TopicCache topics;
    private final ChangeCounter changes;
    private final List<DeletionRecords> deletions;
    private final TransactionRunner transactions;

    AccountService(
            AccountRepository repository,
            DueMessageRepository dueMessages,
            QueueService queues,
            TopicCache topics,
            ChangeCounter changes,
            List<DeletionRecords> deletions,
            PlatformTransactionManager manager,
            DatabaseTimeouts timeouts) {
        this.repository = repository;
        this.dueMessages = dueMessages;
        this.queues = queues;
        this.topics = topics;
        this.changes = changes;
        this.deletions = List.copyOf(deletions);
        this.transactions = TransactionRunner.forWholeQueue(manager, timeouts);
    }

    /** Returns the accounts that have any stored data. */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public Set<String> all() {
        return repository.allAccounts();
    }

    /** Deletes all queues, topics, functions, mappings and tasks of an account. */
    public void delete(String account) {
        replace(account, () -> {
            repository.delete(account);
            return Map.of();
        });
    }

    /**
     * Deletes an account's messages, deduplication IDs, pushes, tasks, attached functions and {@link DeletionRecords}.
     * Queues, consumer groups, topics and subscriptions remain, and receivers keep waiting.
     */
    public void purge(String account) {
        replace(account, () -> {
            Map<Long, PurgedQueue> purged = repository.purge(account);
            deletions.forEach(records -> records.forget(account));
            return purged;
        });
    }

    /** Deletes the pending pushes and the deduplication IDs of an account's topics. */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public void discardPushes(String account) {
        repository.discardPushes(account);
    }

    /** Deletes the idempotency keys of the requests that gave this name as their account. */
    @Transactional
    public void deleteIdempotencyKeys(String account) {
        repository.deleteIdempotencyKeys(account);
    }

    /** Commits a change, and then updates the caches and listeners, which needs transactions of its own. */
    private void replace(String account, Supplier<Map<Long, PurgedQueue>> change) {
        List<Queue> before = transactions.call(() -> {
            List<Queue> outlines = queues.outlines(account);
            queues.replacing(outlines, change.get());
            changes.raise();
            return outlines;
        });
        topics.changed();
        queues.replaced(account, before);
    }

    /**
     * Counts the messages that become visible or expire between two times of the account's clock, in epoch
     * milliseconds.
     */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public Due due(String account, long now, long until) {
        return dueMessages.count(account, now, until);
    }

    /** Removes a limited number of an account's messages that have expired by the given time, and returns how many. */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public int removeExpired(String account, long now) {
        return dueMessages.removeExpired(account, now);
    }
}
