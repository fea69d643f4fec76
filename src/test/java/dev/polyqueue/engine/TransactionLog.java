package dev.polyqueue.engine;

import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** Records the transactions of a server that no other test uses. Its scheduled jobs are paused meanwhile. */
final class TransactionLog {

    private TransactionLog() {}

    /** Returns the thread's name for each transaction that begins while the action runs. */
    static List<String> of(TestServer server, Runnable action) {
        List<String> threads = new CopyOnWriteArrayList<>();
        ConfigurableTransactionManager manager = server.bean(ConfigurableTransactionManager.class);
        List<TransactionExecutionListener> others = List.copyOf(manager.getTransactionExecutionListeners());
        List<TransactionExecutionListener> all = new CopyOnWriteArrayList<>(others);
        all.add(new TransactionExecutionListener() {
            @Override
            public void beforeBegin(TransactionExecution transaction) {
                threads.add(Thread.currentThread().getName());
            }
        });
        server.withoutJobs(() -> {
            manager.setTransactionExecutionListeners(all);
            try {
                action.run();
            } finally {
                manager.setTransactionExecutionListeners(others);
            }
        });
        return List.copyOf(threads);
    }
}
