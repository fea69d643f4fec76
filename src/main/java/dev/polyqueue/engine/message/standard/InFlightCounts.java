package dev.polyqueue.engine.message.standard;

import static dev.polyqueue.engine.message.MessageCounts.NOISY_MESSAGES;
import static dev.polyqueue.engine.message.MessageCounts.NOISY_ONE_IN;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The number of messages in flight, for a whole queue and for its largest message groups, which are identified by their
 * hashes. Decides which groups are noisy (SQS contract section 5.11).
 */
final class InFlightCounts {

    /** Enough for the counted groups and for all groups that one claim can add. */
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

    /** Counts one more message. A message without a group is a tenant of its own, and so is never noisy. */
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
