package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.database.Distribution;
import dev.polyqueue.engine.database.Shard;
import dev.polyqueue.engine.database.Shards;
import dev.polyqueue.engine.database.Shards.Results;
import dev.polyqueue.engine.database.Transactions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Finds the subscriptions that have pushes, due or not, including deleted ones. Calls block.
 *
 * <p>On Citus the query must name the topics, and costs nothing where there are none. A deleted topic is named until its pushes are gone.
 */
@Service
class BacklogService {

    private final PushRepository repository;
    private final Distribution distribution;
    private final Shards shards;
    private final Transactions transactions;

    /** On Citus, the topics that have existed or had pushes at the last call. */
    private final Set<Long> known = ConcurrentHashMap.newKeySet();

    private volatile long lastSweptTopic;

    BacklogService(PushRepository repository, Distribution distribution, Shards shards, Transactions transactions) {
        this.repository = repository;
        this.distribution = distribution;
        this.shards = shards;
        this.transactions = transactions;
    }

    /** Fails if a worker of Citus is down. May leave out deleted topics. */
    List<Backlog> findAll() {
        return transactions.call(() -> distribution.citus()
                ? shards.split(repository.topics(), Long::longValue).stream()
                        .flatMap(shard -> repository.backlogs(shard).stream())
                        .toList()
                : repository.backlogs(Shard.whole(List.of())));
    }

    /** Leaves out the topics of a worker of Citus that is down. */
    List<Backlog> findAvailable() {
        if (!distribution.citus()) {
            return findAll();
        }
        List<Long> existing = transactions.call(repository::topics);
        known.addAll(existing);
        Set<Long> asked = new HashSet<>(known);
        Results<Backlog> found = shards.poll(asked, Long::longValue, repository::backlogs);
        if (found.complete()) {
            existing.forEach(asked::remove);
            found.values().forEach(backlog -> asked.remove(backlog.topicId()));
            known.removeAll(asked);
        }
        return found.values();
    }

    /** Reports that pushes of a topic were stored, which may be deleted before the next search. */
    void stored(long topicId) {
        if (distribution.citus()) {
            known.add(topicId);
        }
    }

    /** Comes across the pushes of deleted topics that no server knows of, as after a restart. */
    @Scheduled(fixedDelay = 30, initialDelay = 30, timeUnit = TimeUnit.SECONDS)
    void sweep() {
        if (distribution.citus()) {
            Optional<Long> next = transactions.call(() -> repository.nextTopicWithPushes(lastSweptTopic));
            next.ifPresent(known::add);
            lastSweptTopic = next.orElse(0L);
        }
    }
}
