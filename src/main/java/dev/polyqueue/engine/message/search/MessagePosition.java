package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.archive.ArchiveKey;
import java.util.List;

/** The position of a message when it was found. */
public sealed interface MessagePosition {

    /** The {@code lastReceive} of a message that was never received, and of an archived one. */
    long NO_RECEIVE = 0;

    long id();

    /** Sorts messages in their order of sending, with the ID as a tiebreaker. */
    long sequence();

    /** Tells whether the message has been received since, see {@link Queued#lastReceive(int, Attempts)}. */
    default long lastReceive() {
        return NO_RECEIVE;
    }

    default boolean archived() {
        return this instanceof Archived;
    }

    /**
     * A position in a queue, which a receive or a visibility change replaces. Standard queues are ordered by bucket and
     * visibility time, FIFO queues by message group and sequence number.
     *
     * @param bucket 0 on FIFO queues
     * @param visibleAt epoch milliseconds from which it can be received
     * @param sequence the sequence number on FIFO queues, else 0
     * @param messageGroup empty except on FIFO queues
     */
    record Queued(int bucket, long visibleAt, long id, long sequence, String messageGroup, long lastReceive)
            implements MessagePosition {

        public static Queued standard(int bucket, long visibleAt, long id) {
            return new Queued(bucket, visibleAt, id, 0, "", NO_RECEIVE);
        }

        public static Queued fifo(long visibleAt, long id, long sequence, String messageGroup) {
            return new Queued(0, visibleAt, id, sequence, messageGroup, NO_RECEIVE);
        }

        /** The position of a message that was just sent. */
        public static Queued of(NewMessage message, SentMessage sent) {
            String group = message.messageGroup();
            return group == null || sent.sequence() == 0
                    ? standard(message.bucket(), sent.visibleAt(), sent.id())
                    : fifo(sent.visibleAt(), sent.id(), sent.sequence(), group);
        }

        /** Narrows positions that are known to be in a queue. */
        public static List<Queued> all(List<? extends MessagePosition> positions) {
            return positions.stream().map(Queued.class::cast).toList();
        }

        /**
         * Returns a number that each receive changes, and no visibility change. The receive count alone would not do,
         * because a message starts afresh when it is redriven, nor would the time, which a frozen clock repeats.
         */
        public static long lastReceive(int receiveCount, Attempts attempts) {
            List<DeliveryAttempt> all = attempts.entries();
            return receiveCount + (all.isEmpty() ? 0 : all.getLast().receivedAt());
        }
    }

    /**
     * A position in an archive.
     *
     * @param replays how often the message had been replayed
     * @param originId the ID that it shares with its replays. They share its {@code sequence} too
     */
    record Archived(int replays, long finishedAt, long id, long sequence, long originId) implements MessagePosition {

        /** Narrows positions that are known to be in an archive. */
        public static List<Archived> all(List<? extends MessagePosition> positions) {
            return positions.stream().map(Archived.class::cast).toList();
        }

        /** The distinct origins. */
        public static List<Long> origins(List<Archived> positions) {
            return positions.stream().map(Archived::originId).distinct().toList();
        }

        /** Whether it has been replayed, or is a replay. */
        public boolean wasReplayed() {
            return replays > 0 || id != originId;
        }

        public ArchiveKey key() {
            return new ArchiveKey(finishedAt, id);
        }
    }
}
