package dev.polyqueue.junit;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** Deletes the accounts of a class's finished tests while the next test's is being created. */
@SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
final class AccountDeletions implements AutoCloseable, Store.CloseableResource {

    private final Queue<CompletableFuture<Void>> running = new ConcurrentLinkedQueue<>();

    void start(Runnable deletion) {
        running.add(CompletableFuture.runAsync(deletion, Thread::startVirtualThread));
    }

    /** Waits for the deletions that have been started. Each request has a timeout. */
    void await() {
        for (CompletableFuture<Void> deletion = running.poll(); deletion != null; deletion = running.poll()) {
            try {
                deletion.join();
            } catch (CompletionException failure) {
                throw new IllegalStateException("Cannot delete an earlier test's account", failure.getCause());
            }
        }
    }

    @Override
    public void close() {
        await();
    }
}
