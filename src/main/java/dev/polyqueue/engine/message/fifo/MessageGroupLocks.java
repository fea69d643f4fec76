package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.queue.Queue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** What a transaction has found when it locked message groups. Appending keeps it up to date, other changes do not. Not thread-safe. */
public final class MessageGroupLocks {

    /**
     * The end of a message group.
     *
     * @param version that of the group's row when it was locked, or 0 if it had none
     * @param sequence no later message may get this sequence number, or a lower one
     */
    record Tail(long version, long sequence, boolean empty) {

        static final Tail NONE = new Tail(0, 0, true);
    }

    private final Map<Integer, Long> queueVersions = new HashMap<>();
    private final Map<MessageGroupKey, Tail> tails = new HashMap<>();

    MessageGroupLocks() {}

    void setQueueVersion(int consumerGroupId, long version) {
        queueVersions.put(consumerGroupId, version);
    }

    /** Whether the queue's consumer group is locked, and the queue is as the caller knows it. */
    boolean confirms(Queue queue) {
        return Objects.equals(queueVersions.get(queue.primary().id()), queue.version());
    }

    void setTail(MessageGroupKey group, Tail tail) {
        tails.put(group, tail);
    }

    /** Only for message groups that were locked for appending. */
    Tail tail(MessageGroupKey group) {
        return tails.getOrDefault(group, Tail.NONE);
    }
}
