package dev.polyqueue.engine.transaction;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs actions after the commit of their transactions, in the order in which these began to commit. A transaction that
 * has seen the changes of another one begins to commit later, so events that are reported this way are in causal order,
 * whichever threads ran the transactions. The price: a commit that the database does not answer delays the later ones,
 * until its connection is aborted.
 */
@Component
public class CommitOrder {

    /** Completes when the actions of all transactions that have begun to commit are finished. */
    private final AtomicReference<CompletableFuture<?>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    /**
     * Runs the action if the current transaction commits, before that commit returns to the caller.
     *
     * @param action must be short, and must not use the database
     */
    public void afterCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new Turn(action));
    }

    private final class Turn implements TransactionSynchronization {

        private final Runnable action;
        private final CompletableFuture<Void> over = new CompletableFuture<>();
        private @Nullable CompletableFuture<?> previous;

        Turn(Runnable action) {
            this.action = action;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            previous = last.getAndSet(over);
        }

        @Override
        public void afterCompletion(int status) {
            try {
                if (previous != null) {
                    previous.join(); // no longer than a commit may take
                }
                if (status == STATUS_COMMITTED) {
                    action.run();
                }
            } finally {
                over.complete(null);
            }
        }
    }
}
