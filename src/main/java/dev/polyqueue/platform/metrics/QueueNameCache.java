package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Remembers the display names of the queues with their own series, so that alerts keep them in a database outage. */
final class QueueNameCache {

    private static final FailureLog failures = new FailureLog(QueueNameCache.class);

    /** @param consumerGroups as in {@link DisplayNameResolver#consumerGroupNames} */
    record Names(String queue, Map<String, String> consumerGroups) {}

    private final Supplier<QueueService> queues;
    private final Supplier<DisplayNameResolver> resolver;
    private final Map<QueueKey, Names> known = new ConcurrentHashMap<>();

    QueueNameCache(Supplier<QueueService> queues, Supplier<DisplayNameResolver> resolver) {
        this.queues = queues;
        this.resolver = resolver;
    }

    /** Looks up these queues, which may block, and forgets all others. Only OCI has display names. */
    void refresh(Collection<QueueKey> keys) {
        known.keySet().retainAll(Set.copyOf(keys));
        DisplayNameResolver names = resolver.get();
        try {
            keys.stream()
                    .filter(key -> key.provider() == Provider.OCI)
                    .flatMap(key -> queues.get().find(key).stream())
                    .forEach(queue ->
                            known.put(queue.key(), new Names(names.queueName(queue), names.consumerGroupNames(queue))));
        } catch (RuntimeException failure) {
            failures.log(failure, "Cannot look up the names of the queues, so the metrics may have old ones");
        }
    }

    Names of(QueueKey key) {
        return known.getOrDefault(key, new Names(key.name(), Map.of()));
    }
}
