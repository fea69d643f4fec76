package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.message.search.QueueDepths;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.PauseService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads what a scrape needs beside the counts: which queues are paused, and which hold dead letters. */
final class QueueStateReader {

    private static final FailureLog failures = new FailureLog(QueueStateReader.class);

    /** @param pausedGroups the names of the groups that deliver nothing, by queue ID */
    record States(DepthCache.Snapshot counted, Set<Long> deadLetterQueues, Map<Long, Set<String>> pausedGroups) {

        long deadLetters(Depth queue) {
            return deadLetterQueues.contains(queue.queueId()) ? queue.total() : queue.deadLetters();
        }

        boolean isPaused(Depth queue) {
            return pausedGroups.containsKey(queue.queueId());
        }

        boolean isPaused(Depth queue, String consumerGroup) {
            return pausedGroups.getOrDefault(queue.queueId(), Set.of()).contains(consumerGroup);
        }
    }

    private final QueueDepths depths;
    private final Supplier<PauseService> pauses;
    private final ClockRegistry clocks;

    QueueStateReader(QueueDepths depths, Supplier<PauseService> pauses, ClockRegistry clocks) {
        this.depths = depths;
        this.pauses = pauses;
        this.clocks = clocks;
    }

    /** Blocks. Empty if the database fails. */
    Optional<States> read(DepthCache.Snapshot counted) {
        List<Long> withMessages = counted.depths().stream()
                .filter(depth -> depth.total() > 0)
                .map(Depth::queueId)
                .toList();
        try {
            return Optional.of(new States(
                    counted,
                    depths.deadLetterQueues(withMessages),
                    pauses.get().paused(null).stream().collect(Collectors.toMap(Queue::id, this::pausedGroups))));
        } catch (RuntimeException failure) {
            failures.log(failure, "Cannot look for paused queues and dead letters");
            return Optional.empty();
        }
    }

    private Set<String> pausedGroups(Queue queue) {
        long now = clocks.now(queue.account());
        return queue.allConsumerGroups().stream()
                .filter(group -> queue.pausedUntil(group) > now)
                .map(ConsumerGroup::name)
                .collect(Collectors.toSet());
    }
}
