package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.queue.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A message that was read without being received.
 *
 * @param message its body may be shortened, if the search asked for that
 * @param receiveCount how often it has been received
 * @param firstReceivedAt epoch milliseconds of the first receive; 0 if there was none
 * @param size the size of the whole body in bytes
 * @param outcome null unless it is archived
 */
public record FoundMessage(
        Message message,
        MessagePosition position,
        int receiveCount,
        long firstReceivedAt,
        long size,
        @Nullable ArchiveOutcome outcome) {

    /** A message that is in its queue. */
    public FoundMessage(Message message, MessagePosition position, int receiveCount, long firstReceivedAt, long size) {
        this(message, position, receiveCount, firstReceivedAt, size, null);
    }

    /** Like {@link #state(long)}, for a message that may have expired. */
    public MessageState state(Queue queue, long now) {
        return !position.archived() && message.sentAt() <= queue.expiredUntil(now) ? MessageState.EXPIRED : state(now);
    }

    /** Returns its state at the given time of the queue's account, never {@link MessageState#ANY}. */
    public MessageState state(long now) {
        return switch (position) {
            case Archived _ -> MessageState.ARCHIVED;
            case Queued queued when queued.visibleAt() <= now -> MessageState.VISIBLE;
            case Queued _ -> receiveCount > 0 ? MessageState.IN_FLIGHT : MessageState.DELAYED;
        };
    }
}
