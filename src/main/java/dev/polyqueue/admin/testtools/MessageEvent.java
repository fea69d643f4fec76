package dev.polyqueue.admin.testtools;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a message.
 *
 * @param number grows with every event on this node; the messages of a purge share one
 * @param time epoch milliseconds of the clock of the queue's account
 * @param queue the queue in which it happened
 * @param visibleAt when the message becomes visible, in epoch milliseconds; 0 if that does not apply
 * @param receiveCount how often the message had been received
 * @param client the address of the client that got the message, or null
 */
record MessageEvent(
        long number,
        Type type,
        long time,
        Queue queue,
        TracedMessage message,
        long visibleAt,
        int receiveCount,
        @Nullable String client) {

    /** What happened. */
    enum Type {
        /** Accepted from a sender, or moved here by a redrive. */
        SENT("sent"),
        /** Not accepted, because its deduplication ID had been used before. The message is the earlier one. */
        DEDUPLICATED("deduplicated"),
        /** Accepted, but given to no consumer group because no filter selected it. */
        DROPPED("dropped"),
        RECEIVED("received"),
        /** Hidden for longer. */
        EXTENDED("extended"),
        /** Made visible again by a consumer. */
        RELEASED("released"),
        /** Moved to the dead-letter queue. */
        DEAD_LETTERED("deadLettered"),
        /** Moved out of a dead-letter queue, to a queue where it is a new message. */
        REDRIVEN("redriven"),
        DELETED("deleted"),
        /** Removed because its retention period was over. */
        EXPIRED("expired"),
        /** Removed with all other messages of its queue. */
        PURGED("purged");

        private final String label;

        Type(String label) {
            this.label = label;
        }

        /** The name in requests and responses. */
        String label() {
            return label;
        }

        /** Whether the message is no longer in its queue. */
        private boolean isEnd() {
            return this == DROPPED || this == DEAD_LETTERED || this == REDRIVEN || compareTo(DELETED) >= 0;
        }
    }

    /** A message and what happened to it last. Events share it. */
    static final class TracedMessage {

        private final long id;
        private long sequence;
        private final @Nullable String messageGroup;
        private final byte @Nullable [] body;
        private final Attributes attributes;
        private volatile @Nullable MessageEvent last;
        private int events;

        /**
         * @param id 0 if only the sequence number is known
         * @param sequence 0 if unknown
         * @param body null if unknown
         */
        TracedMessage(
                long id, long sequence, @Nullable String messageGroup, byte @Nullable [] body, Attributes attributes) {
            this.id = id;
            this.sequence = sequence;
            this.messageGroup = messageGroup;
            this.body = body;
            this.attributes = attributes;
        }

        long id() {
            return id;
        }

        long sequence() {
            return sequence;
        }

        /** Sets the sequence number, which is unknown until a message that was moved to a FIFO queue is received. */
        void sequence(long number) {
            sequence = number;
        }

        @Nullable
        String messageGroup() {
            return messageGroup;
        }

        byte @Nullable [] body() {
            return body;
        }

        Attributes attributes() {
            return attributes;
        }

        /** The latest event of the message. */
        @Nullable
        MessageEvent last() {
            return last;
        }

        void add(MessageEvent event) {
            events++;
            if (event.type != Type.DEDUPLICATED) {
                last = event;
            }
        }

        /** Forgets one event; true if it was the last one. */
        boolean forget() {
            return --events == 0;
        }

        /** Whether the message was in the queue after its latest event. */
        boolean isIn(Queue queue) {
            MessageEvent latest = last;
            return latest != null && !latest.type.isEnd() && latest.queue.id() == queue.id();
        }
    }
}
