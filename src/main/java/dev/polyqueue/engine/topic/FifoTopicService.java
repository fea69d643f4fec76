package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.citus.ShardRunner;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.topic.FifoTopicRepository.Original;
import dev.polyqueue.engine.topic.FifoTopicRepository.Sequence;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Orders and deduplicates the messages of FIFO topics (SNS contract section 7.1). The transaction that puts messages
 * into the queues locks the topic's sequence until it commits, so all queues get them in sequence order.
 */
@Service
class FifoTopicService {

    private static final long DEDUPLICATION_MILLIS = 300_000;
    private static final int MAX_PER_STEP = 1_000;

    /**
     * How long a sequence must be idle before it is deleted. A new sequence starts at a new unique ID, and after this
     * time that ID is higher than the old sequence's last number on every server.
     */
    private static final long IDLE_MILLIS = 60_000;

    private final FifoTopicRepository repository;
    private final PushRepository pushes;
    private final ShardRunner shardRunner;
    private final TransactionRunner transactions;
    private final UniqueIdGenerator ids;
    private final ClockRegistry clocks;

    FifoTopicService(
            FifoTopicRepository repository,
            PushRepository pushes,
            ShardRunner shardRunner,
            TransactionRunner transactions,
            UniqueIdGenerator ids,
            ClockRegistry clocks) {
        this.repository = repository;
        this.pushes = pushes;
        this.shardRunner = shardRunner;
        this.transactions = transactions;
        this.ids = ids;
        this.clocks = clocks;
    }

    /** Accepts or refuses each publish, in the given order and in the current transaction. Locks topics in ID order. */
    void decide(List<FifoSequencing> sequencings) {
        sequencings.stream()
                .collect(Collectors.groupingBy(sequencing -> sequencing.topicId, TreeMap::new, Collectors.toList()))
                .forEach(this::decide);
    }

    private void decide(long topicId, List<FifoSequencing> sequencings) {
        List<DeduplicationId> wanted = sequencings.stream()
                .flatMap(sequencing -> sequencing.candidates.stream())
                .map(FifoSequencing.Candidate::deduplicationId)
                .toList();
        long sequence = repository.takeSequences(topicId, wanted.size(), ids.next());
        // A separate statement, so that it sees everything that the previous lock holder committed.
        Map<DeduplicationId, Original> taken = new HashMap<>();
        repository.find(topicId, wanted).forEach(original -> taken.put(original.deduplicationId(), original));
        Map<DeduplicationId, Original> added = new HashMap<>();
        for (FifoSequencing sequencing : sequencings) {
            Map<DeduplicationId, Published> originals = originals(sequencing, taken);
            if (originals.isEmpty()) {
                sequencing.accept(sequence);
                sequence += sequencing.candidates.size();
                sequencing.results().forEach((id, published) -> {
                    Original original = new Original(id, published, sequencing.now + DEDUPLICATION_MILLIS);
                    taken.put(id, original);
                    added.put(id, original);
                });
            } else {
                sequencing.refuse(originals);
            }
        }
        if (!added.isEmpty()) {
            repository.storeIds(topicId, List.copyOf(added.values()));
        }
    }

    private static Map<DeduplicationId, Published> originals(
            FifoSequencing sequencing, Map<DeduplicationId, Original> taken) {
        return sequencing.candidates.stream()
                .flatMap(candidate -> Stream.ofNullable(taken.get(candidate.deduplicationId())))
                .filter(original -> original.expiresAt() > sequencing.now)
                .collect(Collectors.toMap(Original::deduplicationId, Original::published));
    }

    @Scheduled(fixedDelay = 30, initialDelay = 30, timeUnit = TimeUnit.SECONDS)
    void removeExpiredInBackground() {
        Pacing.BACKGROUND.repeat(this::removeExpired);
    }

    /**
     * Removes a limited number of deduplication IDs that have expired or belong to deleted topics, and returns how
     * many. Also deletes idle sequences.
     */
    int removeExpired() {
        List<Sequence> sequences = transactions.call(repository::sequences);
        if (sequences.isEmpty()) {
            return 0;
        }
        Set<Long> existing = Set.copyOf(transactions.call(pushes::topics));
        return shardRunner
                .maintain(sequences, Sequence::topicId, shard -> List.of(removeExpired(shard.rows(), existing)))
                .values()
                .stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    private int removeExpired(List<Sequence> sequences, Set<Long> existingTopics) {
        int removed = 0;
        for (int i = 0; i < sequences.size() && removed < MAX_PER_STEP; i++) {
            Sequence sequence = sequences.get(i);
            long until =
                    existingTopics.contains(sequence.topicId()) ? clocks.times().earliest() : Long.MAX_VALUE;
            removed += repository.deleteExpired(sequence.topicId(), until, MAX_PER_STEP - removed);
            if (UniqueIdGenerator.millisOf(sequence.last()) + IDLE_MILLIS
                    < clocks.service().now()) {
                repository.deleteSequence(sequence);
            }
        }
        return removed;
    }
}
