package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.QueueCatalog.Entry;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.platform.metrics.MessageEventCounts.Event;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queue in a response.
 *
 * @param key identifies it in its account. Differs from the name only in OCI Queue
 * @param visible how many messages can be received; absent if not counted yet, like the other counts
 * @param deadLetters how many messages are in the dead-letter groups of the queue itself
 * @param blockedMessageGroups how many message groups wait for a first message that is hidden; only in FIFO queues
 * @param oldest when the oldest message was sent; absent if there is none. It is as long ago in real time as the message
 *     is old by the clock of the account
 * @param deadLetterQueue the name of its dead-letter queue
 * @param sources the names of the queues whose dead-letter queue it is
 * @param sent how many messages it got since the start of this server
 * @param received how many were received since then; every receive counts
 * @param deleted how many were deleted since then
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record QueueView(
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
        @Nullable String deadLetterQueue,
        List<String> sources,
        long sent,
        long received,
        long deleted) {

    static QueueView of(Entry entry, @Nullable Depth depth, QueueCounts counts) {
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
                redrive == null ? null : redrive.deadLetterQueue(),
                entry.sources(),
                counts.events(Event.SENT, queue.id()),
                counts.events(Event.RECEIVED, queue.id()),
                counts.events(Event.DELETED, queue.id()));
    }
}
