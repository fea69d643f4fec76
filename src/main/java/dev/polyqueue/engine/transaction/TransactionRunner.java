package dev.polyqueue.engine.transaction;

import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Transactions for services that need several in one method, or none on their fast path. They behave like those of
 * {@code @Transactional} methods: they join the current one, and otherwise are retried by {@link TransactionRetry}.
 */
public final class TransactionRunner {

    private final TransactionOperations template;
    private final TransactionRetry retry;

    public TransactionRunner(TransactionOperations template, DatabaseTimeouts timeouts) {
        this.template = template;
        this.retry = new TransactionRetry(timeouts);
    }

    /** Transactions that may take as long as it takes to read or change a whole queue. */
    public static TransactionRunner forWholeQueue(PlatformTransactionManager manager, DatabaseTimeouts timeouts) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setTimeout(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        return new TransactionRunner(template, timeouts);
    }

    /** Runs statements in one transaction. */
    public <T> T call(Supplier<T> statements) {
        Supplier<T> transaction = () -> Objects.requireNonNull(template.execute(_ -> statements.get()));
        return TransactionSynchronizationManager.isActualTransactionActive()
                ? transaction.get()
                : retry.call(transaction);
    }

    /**
     * Runs an action when the current transaction has committed, or at once if there is none. For caches and listeners.
     */
    public static void afterCommit(Runnable action) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            action.run();
            return;
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                action.run();
            }
        });
    }
}
