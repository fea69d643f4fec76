package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.queue.QueueRepository.Keyed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a transaction that creates many queues knows, so that it need not ask for each one whether it exists. If another
 * transaction creates one meanwhile, the unique key makes this one start over.
 */
final class QueueBatch {

    private static final ScopedValue<QueueBatch> CURRENT = ScopedValue.newInstance();

    private final QueueLoader loader;
    private final Map<String, Set<QueueKey>> keysByAccount = new HashMap<>();
    private final List<Queue> created = new ArrayList<>();

    private QueueBatch(QueueLoader loader) {
        this.loader = loader;
    }

    /** Runs statements of the current transaction, and returns the queues that they have created. */
    static List<Queue> run(QueueLoader loader, Runnable statements) {
        QueueBatch batch = new QueueBatch(loader);
        ScopedValue.where(CURRENT, batch).run(statements);
        return batch.created;
    }

    static Optional<QueueBatch> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Whether there is a batch, and it knows that the queue does not exist. */
    static boolean rulesOut(QueueKey key) {
        return current().filter(batch -> !batch.keysBeside(key).contains(key)).isPresent();
    }

    void add(Queue queue) {
        keysBeside(queue.key()).add(queue.key());
        created.add(queue);
    }

    private Set<QueueKey> keysBeside(QueueKey key) {
        return keysByAccount.computeIfAbsent(
                key.account(),
                account ->
                        loader.keys(account).stream().map(Keyed::key).collect(Collectors.toCollection(HashSet::new)));
    }
}
