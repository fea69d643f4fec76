package dev.polyqueue.engine.queue;

import java.util.function.LongConsumer;

/**
 * Notifies other servers that a queue has messages to receive, or that it has changed. Notifications are
 * only hints: they may be late or lost, so waiting receivers also poll.
 */
public interface WakeupNotifier {

    /** Sends and receives no notifications. */
    WakeupNotifier NONE = new WakeupNotifier() {};

    /**
     * Tells other servers that a queue has messages to receive. Returns immediately; notifications are sent in
     * batches.
     */
    default void notifyMessagesAvailable(long queueId) {}

    /** Registers a listener for the IDs of queues in which another server has reported messages. */
    default void onMessagesAvailable(LongConsumer listener) {}

    /** Tells other servers that a queue has changed. Returns immediately. */
    default void notifyQueuesChanged() {}

    /** Registers a listener for queue changes reported by other servers. */
    default void onQueuesChanged(Runnable listener) {}
}
