package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a bulk action will do if nothing changes meanwhile. The maps have no zeros.
 *
 * @param messages how many it will delete, release, redrive or replay
 * @param destinations where they go; empty if they go nowhere
 * @param left how many it will leave, by reason
 * @param caveats what the user may not expect, with the number of messages concerned
 * @param origins the origins of the messages that it will delete, unless there are too many
 */
public record BulkEffect(
        Queue queue,
        ConsumerGroup group,
        BulkAction action,
        long messages,
        List<Destination> destinations,
        Map<SkipReason, Long> left,
        Map<Caveat, Long> caveats,
        @Nullable Set<Long> origins) {

    /** @param archivedFor how long the group's archive will keep them; null if they go to the group itself */
    public record Destination(
            Queue queue, ConsumerGroup group, @Nullable Duration archivedFor, long messages) {}

    public enum Caveat {
        /** Dead letters that a consumer has finished, although too late. */
        FINISHED,
        /** Archived messages that have been replayed before, and replays. */
        REPLAYED,
        /** Messages that are taken from their consumers, or would be if they were received meanwhile. */
        IN_FLIGHT,
        /** Messages whose delay ends early. */
        DELAYED,
        /** Further messages, which are released because they are in a chosen one's FIFO batch. */
        REST_OF_BATCH
    }
}
