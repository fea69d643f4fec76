package dev.polyqueue.engine.queue;

import java.util.function.IntConsumer;

/**
 * Tells the other nodes that a consumer group has messages to receive or that a queue has changed. Announcements are
 * hints: they may be late or lost, so waiting receivers also poll.
 */
public interface Wakeups {

    /** Sends and receives no announcements. */
    Wakeups NONE = new Wakeups() {};

    /** Announces that a consumer group has messages to receive. Returns immediately; announcements are sent in batches. */
    default void announce(int consumerGroupId) {}

    /** Registers a listener for consumer groups announced by other nodes. */
    default void onAnnounced(IntConsumer listener) {}

    /** Announces that a queue has changed. Returns immediately. */
    default void announceQueues() {}

    /** Registers a listener for queue changes announced by other nodes. */
    default void onQueuesAnnounced(Runnable listener) {}
}
