package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The message counts of one consumer group.
 *
 * @param group its key
 * @param groupName its name on the screens
 * @param deadLetters how many messages are in its dead-letter queue
 * @param oldest when its oldest message was sent, in real time and apart from dead letters; absent if there is none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record GroupCounts(
        String group,
        String groupName,
        long visible,
        long inFlight,
        long delayed,
        long deadLetters,
        @Nullable Instant oldest) {

    /** Sorted by name. Null if the queue has only one group, or unless all of its groups have been counted. */
    static @Nullable List<GroupCounts> of(Queue queue, Depth depth, QueueCatalog catalog) {
        if (queue.consumerGroups().size() == 1) {
            return null;
        }
        List<GroupCounts> counts = new ArrayList<>();
        for (ConsumerGroup group : queue.consumerGroups()) {
            Depth share = depth.byConsumerGroup().get(group.name());
            if (share == null) {
                return null;
            }
            counts.add(new GroupCounts(
                    group.name(),
                    catalog.shownName(queue, group),
                    share.visible(),
                    share.inFlight(),
                    share.delayed(),
                    share.deadLetters(),
                    share.oldestSentAt() < 0 ? null : Instant.ofEpochMilli(share.oldestSentAt())));
        }
        counts.sort(Comparator.comparing(GroupCounts::groupName));
        return counts;
    }
}
