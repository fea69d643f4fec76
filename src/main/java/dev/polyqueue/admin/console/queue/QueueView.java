package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.activity.LastHour;
import dev.polyqueue.admin.console.catalog.PauseView;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queue with its message counts.
 *
 * @param key identifies the queue in its account. It differs from the name only in OCI Queue
 * @param visible how many messages can be received; like the other counts, absent until the queue has been counted
 * @param deadLetters how many messages are in the queue's own dead-letter groups
 * @param blockedMessageGroups how many message groups are blocked, or OCI channels busy; only in FIFO queues
 * @param oldest when the oldest message was sent; absent if there is none. Converted from the account's clock to real
 *     time, so you can use it to calculate the message's age
 * @param secondsSinceCount how long ago the server last counted all queues; absent until it has. A queue's details have
 *     newer counts if all of its consumer groups have counts
 * @param deadLetterQueue the name of its dead-letter queue
 * @param sources the names of the queues that use this one as their dead-letter queue
 * @param sent how many messages were sent to it since this server started
 * @param dropped how many of those reached no consumer group and were lost
 * @param received how many were received since then; every receive counts
 * @param deleted how many were deleted since then
 * @param deletedLate how many deletes since then provably came after the visibility timeout, whether or not they were
 *     accepted
 * @param secondsSincePoll how long ago a client or a trigger last asked this server for its messages; 0 while a long
 *     poll is waiting, and absent if none has asked since the server started
 * @param consumerGroupCount how many consumer groups the queue has. Each group has its own copy of a message, and the
 *     counts include every copy
 * @param groupCounts each consumer group's share of the counts; only in a list of queues, and if there are several
 * @param pauses the pauses of the queue and its groups that are in force
 * @param lastHour its traffic on this server; absent if it has had none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record QueueView(
        String api,
        String account,
        String region,
        String name,
        String key,
        boolean fifo,
        @Nullable Long visible,
        @Nullable Long inFlight,
        @Nullable Long delayed,
        @Nullable Long deadLetters,
        @Nullable Long blockedMessageGroups,
        @Nullable Instant oldest,
        @Nullable Long secondsSinceCount,
        @Nullable String deadLetterQueue,
        List<String> sources,
        long sent,
        long dropped,
        long received,
        long deleted,
        long deletedLate,
        @Nullable Long secondsSincePoll,
        int consumerGroupCount,
        @Nullable List<GroupCounts> groupCounts,
        List<PauseView> pauses,
        LastHour.@Nullable Minutes lastHour) {

    public static QueueView of(Entry entry, @Nullable Depth depth, QueueCountCache counts, QueueCatalog catalog) {
        Queue queue = entry.queue();
        Redrive redrive = queue.settings().redrive();
        return new QueueView(
                queue.key().provider().queueApi().name(),
                queue.key().account(),
                queue.key().region(),
                entry.name(),
                queue.key().name(),
                queue.isFifo(),
                depth == null ? null : depth.visible(),
                depth == null ? null : depth.inFlight(),
                depth == null ? null : depth.delayed(),
                depth == null ? null : depth.deadLetters(),
                depth == null || !queue.isFifo() ? null : depth.blockedMessageGroups(),
                depth == null || depth.oldestSentAt() < 0 ? null : Instant.ofEpochMilli(depth.oldestSentAt()),
                counts.secondsSinceCount(),
                redrive == null ? null : redrive.deadLetterQueue(),
                entry.sources(),
                counts.events(Event.SENT, queue.id()),
                counts.events(Event.DROPPED, queue.id()),
                counts.events(Event.RECEIVED, queue.id()),
                counts.events(Event.DELETED, queue.id()),
                counts.events(Event.DELETED_LATE, queue.id()),
                counts.secondsSincePoll(queue),
                queue.consumerGroups().size(),
                depth == null ? null : GroupCounts.of(queue, depth, catalog),
                catalog.pauses(queue),
                counts.lastHour(queue.id()));
    }
}
