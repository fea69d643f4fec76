package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.queue.QueueKey;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the messages of all queues at once, possibly including expired ones. Calls block for a database round trip.
 */
public interface QueueDepths {

    /** The depth of every queue, in no particular order. */
    List<Depth> depths();

    /** The active move tasks. */
    List<Move> moves();

    /** Those of the queues that a queue or subscription sends its dead letters to, or whose first message is one. */
    Set<Long> deadLetterQueues(List<Long> queueIds);

    /**
     * The number of messages in a queue, summed over all its consumer groups.
     *
     * @param visible messages that can be received
     * @param inFlight messages that were received and are still hidden
     * @param delayed messages that were never received and are still hidden
     * @param deadLetters messages in the dead-letter groups of its consumer groups
     * @param blockedMessageGroups message groups of a FIFO queue whose first message is hidden
     * @param noisyMessageGroups message groups of a standard queue whose messages come after those of the others
     * @param oldestSentAt when the oldest message was sent, in epoch milliseconds of real time; -1 if there is none. If
     *     the account has its own clock, this is the real time minus the message's age by that clock
     * @param byConsumerGroup each consumer group's share, by name. It counts the group's dead letters, but their age is
     *     left out, because it does not say whether the group is behind
     */
    record Depth(
            long queueId,
            QueueKey key,
            long visible,
            long inFlight,
            long delayed,
            long deadLetters,
            long blockedMessageGroups,
            long noisyMessageGroups,
            long oldestSentAt,
            Map<String, Depth> byConsumerGroup) {

        /** The sum of both, under this one's ID and key, and not broken down by consumer group. */
        public Depth plus(Depth other) {
            return new Depth(
                    queueId,
                    key,
                    visible + other.visible,
                    inFlight + other.inFlight,
                    delayed + other.delayed,
                    deadLetters + other.deadLetters,
                    blockedMessageGroups + other.blockedMessageGroups,
                    noisyMessageGroups + other.noisyMessageGroups,
                    oldestSentAt < 0 || other.oldestSentAt < 0
                            ? Math.max(oldestSentAt, other.oldestSentAt)
                            : Math.min(oldestSentAt, other.oldestSentAt),
                    Map.of());
        }

        Depth with(Map<String, Depth> shares) {
            return new Depth(
                    queueId,
                    key,
                    visible,
                    inFlight,
                    delayed,
                    deadLetters,
                    blockedMessageGroups,
                    noisyMessageGroups,
                    oldestSentAt,
                    shares);
        }

        /** The total number of messages. */
        public long total() {
            return visible + inFlight + delayed + deadLetters;
        }
    }

    /**
     * The progress of a move task.
     *
     * @param moved messages moved so far
     * @param toMove number of messages to move, counted at the start
     */
    record Move(long queueId, long moved, long toMove) {}
}
