package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.Shard;
import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.citus.ShardRunner.Results;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Finds the subscriptions that have pending pushes, whether or not these are due, including deleted subscriptions.
 * Calls block on the database.
 *
 * <p>On Citus the query must list the topic IDs, so no query runs if there are no topics. A deleted topic stays on that
 * list until its pushes are gone.
 */
@Service
class BacklogService {

    private final PushRepository repository;
    private final Distribution distribution;
    private final ShardRunner shardRunner;
    private final TransactionRunner transactions;

    /** On Citus, the topics to query: those that existed or had pushes at the last call. */
    private final Set<Long> known = ConcurrentHashMap.newKeySet();

    private volatile long lastSweptTopic;

    BacklogService(
            PushRepository repository,
            Distribution distribution,
            ShardRunner shardRunner,
            TransactionRunner transactions) {
        this.repository = repository;
        this.distribution = distribution;
        this.shardRunner = shardRunner;
        this.transactions = transactions;
    }

    /** Fails if a Citus worker is down. May leave out deleted topics. */
    List<Backlog> findAll() {
        return transactions.call(() -> distribution.citus()
                ? shardRunner.split(repository.topics(), Long::longValue).stream()
                        .flatMap(shard -> repository.backlogs(shard).stream())
                        .toList()
                : repository.backlogs(Shard.whole(List.of())));
    }

    /** Leaves out topics whose Citus worker is down. */
    List<Backlog> findAvailable() {
        if (!distribution.citus()) {
            return findAll();
        }
        List<Long> existing = transactions.call(repository::topics);
        known.addAll(existing);
        Set<Long> asked = new HashSet<>(known);
        Results<Backlog> found = shardRunner.poll(asked, Long::longValue, repository::backlogs);
        if (found.complete()) {
            existing.forEach(asked::remove);
            found.values().forEach(backlog -> asked.remove(backlog.topicId()));
            known.removeAll(asked);
        }
        return found.values();
    }

    /**
     * Notes that a topic has new pushes, so that they are found even if the topic is deleted before the next search.
     */
    void stored(long topicId) {
        if (distribution.citus()) {
            known.add(topicId);
        }
    }

    /**
     * Finds pushes of deleted topics that no server remembers, for example after a restart. Checks one topic per run.
     */
    @Scheduled(fixedDelay = 30, initialDelay = 30, timeUnit = TimeUnit.SECONDS)
    void sweep() {
        if (distribution.citus()) {
            Optional<Long> next = transactions.call(() -> repository.nextTopicWithPushes(lastSweptTopic));
            next.ifPresent(known::add);
            lastSweptTopic = next.orElse(0L);
        }
    }
}
