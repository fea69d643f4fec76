package dev.polyqueue.admin.console.diagram;

import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tells one diagram which queues exist, with one query for each account and region. The catalog may lack a new queue,
 * and the queue cache would ask the database about every missing one.
 */
final class QueueLookup {

    private final QueueService queues;
    private final Map<QueueListing, Set<String>> names = new HashMap<>();

    QueueLookup(QueueService queues) {
        this.queues = queues;
    }

    boolean exists(QueueKey key) {
        QueueListing siblings =
                new QueueListing(key.provider(), key.account(), key.region(), "", null, Integer.MAX_VALUE);
        return names.computeIfAbsent(siblings, listing -> Set.copyOf(queues.listNames(listing)))
                .contains(key.name());
    }
}
