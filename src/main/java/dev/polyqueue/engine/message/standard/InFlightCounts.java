package dev.polyqueue.engine.message.standard;

import static dev.polyqueue.engine.message.MessageCounts.NOISY_MESSAGES;
import static dev.polyqueue.engine.message.MessageCounts.NOISY_ONE_IN;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How many messages of a queue are in flight, in all and of its largest message groups, which are known by their hashes. Tells which
 * groups are noisy (SQS contract section 5.11).
 */
final class InFlightCounts {

    /** Leaves room for all groups of one claim beside those that were counted. */
    private static final int MAX_GROUPS = 512;

    private final Map<Long, Long> byGroup;
    private long total;

    InFlightCounts(long total, Map<Long, Long> byGroup) {
        this.total = total;
        this.byGroup = new HashMap<>(byGroup);
    }

    long total() {
        return total;
    }

    long of(long group) {
        return byGroup.getOrDefault(group, 0L);
    }

    /** Counts one more message. Each one without a group is a tenant of its own, so these are never noisy. */
    void add(long group) {
        total++;
        if (group != NewDelivery.NO_MESSAGE_GROUP && (byGroup.size() < MAX_GROUPS || byGroup.containsKey(group))) {
            byGroup.merge(group, 1L, Long::sum);
        }
    }

    /** The noisy groups, the one with the fewest in flight first. */
    List<Long> noisy() {
        return byGroup.entrySet().stream()
                .filter(group -> group.getValue() >= NOISY_MESSAGES && group.getValue() * NOISY_ONE_IN > total)
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparingLong(this::of))
                .toList();
    }
}
