package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;

/**
 * The position of a message when it was found. A receive or a visibility change gives the message a new position.
 * Standard queues are ordered by bucket and visibility time, FIFO queues by message group and sequence number.
 *
 * @param bucket 0 on FIFO queues
 * @param visibleAt epoch milliseconds from which it can be received
 * @param sequence the sequence number on FIFO queues, else 0
 * @param messageGroup empty except on FIFO queues
 */
public record MessagePosition(int bucket, long visibleAt, long id, long sequence, String messageGroup) {

    private static final long BY_ID = -1;

    /** The position from which a search in the order of sending continues. */
    static MessagePosition afterId(long id) {
        return standard(0, BY_ID, id);
    }

    boolean isById() {
        return visibleAt == BY_ID;
    }

    /** A position in a standard queue. */
    public static MessagePosition standard(int bucket, long visibleAt, long id) {
        return new MessagePosition(bucket, visibleAt, id, 0, "");
    }

    /** The position of a message that was just sent. */
    public static MessagePosition of(NewMessage message, SentMessage sent) {
        String group = message.messageGroup();
        return group == null || sent.sequence() == 0
                ? standard(message.bucket(), sent.visibleAt(), sent.id())
                : new MessagePosition(0, sent.visibleAt(), sent.id(), sent.sequence(), group);
    }
}
