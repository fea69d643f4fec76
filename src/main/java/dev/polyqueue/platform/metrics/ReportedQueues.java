package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which queues get their own series: the largest first, with ties broken by name. A queue keeps its series
 * until it is deleted, so that series do not come and go.
 *
 * <p>The events of all other queues are summed. The sums never decrease: when a queue gets its own series, its earlier
 * events stay in them.
 */
final class ReportedQueues {

    private static final Comparator<Depth> LARGEST_FIRST = Comparator.comparingLong(Depth::total)
            .reversed()
            .thenComparing(depth -> depth.key().name())
            .thenComparing(depth -> depth.key().toString());

    private final MessageEventCounter eventCounter;
    private final int max;
    private final Map<Long, QueueKey> withOwnSeries = new HashMap<>();
    /** The event counts already included in the sums, by queue ID. */
    private final Map<Long, long[]> countsInSums = new HashMap<>();

    private final long[] others = new long[Event.values().length];
    private final Set<Long> missingBefore = new HashSet<>();
    private Set<Long> lastCounted = Set.of();

    /** @param max the maximum number of queues with their own series */
    ReportedQueues(MessageEventCounter eventCounter, int max) {
        this.eventCounter = eventCounter;
        this.max = max;
    }

    /** Drops queues that no longer exist and gives their series to other queues. */
    void update(List<Depth> depths) {
        Set<Long> existing = depths.stream().map(Depth::queueId).collect(Collectors.toSet());
        for (long deleted : withOwnSeries.keySet().stream()
                .filter(id -> !existing.contains(id))
                .toList()) {
            withOwnSeries.remove(deleted);
            countsInSums.put(deleted, eventCounter.of(deleted)); // already reported in its own series
        }
        if (withOwnSeries.size() < Math.min(max, depths.size())) {
            depths.stream()
                    .filter(depth -> !withOwnSeries.containsKey(depth.queueId()))
                    .sorted(LARGEST_FIRST)
                    .limit(max - withOwnSeries.size())
                    .toList()
                    .forEach(depth -> withOwnSeries.put(depth.queueId(), depth.key()));
        }
        forgetDeleted(existing);
        lastCounted = existing;
    }

    /**
     * Forgets a queue once it is missing from two counts in a row. Missing from one, it may just be newer than the
     * count.
     */
    private void forgetDeleted(Set<Long> existing) {
        Set<Long> unknown = new HashSet<>(eventCounter.queues());
        unknown.removeAll(existing);
        for (long id : unknown) {
            if (missingBefore.contains(id)) {
                addNewEvents(id);
                eventCounter.forget(id);
                countsInSums.remove(id);
            }
        }
        missingBefore.clear();
        missingBefore.addAll(unknown);
    }

    boolean hasOwnSeries(long queueId) {
        return withOwnSeries.containsKey(queueId);
    }

    /** The queues with their own series, by queue id. */
    Map<Long, QueueKey> withOwnSeries() {
        return withOwnSeries;
    }

    /** The events of a queue that are not included in the sums, in the order of {@link Event}. */
    long[] counts(long queueId) {
        long[] counts = eventCounter.of(queueId);
        long[] inSums = countsInSums.get(queueId);
        for (int i = 0; inSums != null && i < counts.length; i++) {
            counts[i] -= inSums[i];
        }
        return counts;
    }

    /**
     * The sums of all queues without their own series, in the order of {@link Event}. Queues that no count has seen yet
     * are left out, since they may still get their own series.
     */
    long[] others() {
        for (long id : eventCounter.queues()) {
            if (lastCounted.contains(id) && !hasOwnSeries(id)) {
                addNewEvents(id);
            }
        }
        return others.clone();
    }

    /** Adds the events of a queue to the sums, except those that are already included. */
    private void addNewEvents(long queueId) {
        long[] now = eventCounter.of(queueId);
        long[] before = countsInSums.put(queueId, now);
        for (int i = 0; i < now.length; i++) {
            others[i] += now[i] - (before == null ? 0 : before[i]);
        }
    }
}
