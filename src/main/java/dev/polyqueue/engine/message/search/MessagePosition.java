package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.archive.ArchiveKey;
import java.util.List;

/**
 * The position of a message when it was found. A receive or a visibility change gives the message a new position.
 * Standard queues are ordered by bucket and visibility time, FIFO queues by message group and sequence number.
 *
 * @param bucket 0 on FIFO queues
 * @param visibleAt epoch milliseconds from which it can be received
 * @param sequence the sequence number on FIFO queues, else 0
 * @param messageGroup empty except on FIFO queues
 * @param archived whether it is in the archive. Then {@code bucket} is its number of {@link #replays},
 *     {@code visibleAt} is when it finished, and the other two come from its {@code ReplayOrigin}: {@code sequence}
 *     gives the order of sending, and {@code messageGroup} is the ID that it shares with its replays
 * @param lastReceive tells whether the message has been received since, see {@link #lastReceive(int, Attempts)}
 */
public record MessagePosition(
        int bucket, long visibleAt, long id, long sequence, String messageGroup, boolean archived, long lastReceive) {

    /** The {@code lastReceive} of a message that was never received, and of an archived one. */
    public static final long NO_RECEIVE = 0;

    private static final long BY_ID = -1;

    /** A position in a queue, of a message that was never received. */
    public MessagePosition(int bucket, long visibleAt, long id, long sequence, String messageGroup) {
        this(bucket, visibleAt, id, sequence, messageGroup, false, NO_RECEIVE);
    }

    /**
     * Returns a number that each receive changes, and no visibility change. The receive count alone would not do,
     * because a message starts afresh when it is redriven, nor would the time, which a frozen clock repeats.
     */
    public static long lastReceive(int receiveCount, Attempts attempts) {
        List<DeliveryAttempt> all = attempts.entries();
        return receiveCount + (all.isEmpty() ? 0 : all.getLast().receivedAt());
    }

    public MessagePosition withLastReceive(long other) {
        return new MessagePosition(bucket, visibleAt, id, sequence, messageGroup, archived, other);
    }

    /** How often an archived message had been replayed. */
    public int replays() {
        return bucket;
    }

    /** The ID that an archived message shares with its replays. */
    public long originId() {
        return Long.parseLong(messageGroup);
    }

    public ArchiveKey archiveKey() {
        return new ArchiveKey(visibleAt, id);
    }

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
