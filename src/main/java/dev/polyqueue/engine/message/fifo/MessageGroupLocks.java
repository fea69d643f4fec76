package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.queue.Queue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The state of the message groups that a transaction has locked. Appending keeps it up to date; other changes do not.
 * Not thread-safe.
 */
public final class MessageGroupLocks {

    /**
     * The end of a message group.
     *
     * @param version the version of the group's row when it was locked, or 0 if it had no row
     * @param sequence later messages must get a higher sequence number than this
     * @param firstSequence like {@code readyAt}, the value in the group's row; meaningless if the group is empty
     */
    record Tail(long version, long sequence, boolean empty, long firstSequence, long readyAt) {

        static final Tail NONE = new Tail(0, 0, true, 0, 0);
    }

    private final Map<Integer, Long> queueVersions;
    private final Map<MessageGroupKey, Tail> tails;

    /** @param queueVersions by consumer group ID */
    MessageGroupLocks(Map<Integer, Long> queueVersions, Map<MessageGroupKey, Tail> tails) {
        this.queueVersions = queueVersions;
        this.tails = new HashMap<>(tails);
    }

    /** Whether the queue's consumer group is locked, and the caller's copy of the queue is up to date. */
    boolean confirms(Queue queue) {
        return queue.allConsumerGroups().stream()
                .anyMatch(group -> Objects.equals(queueVersions.get(group.id()), queue.version()));
    }

    void setTail(MessageGroupKey group, Tail tail) {
        tails.put(group, tail);
    }

    /** Only for message groups that were locked for appending. */
    Tail tail(MessageGroupKey group) {
        return tails.getOrDefault(group, Tail.NONE);
    }
}
