package dev.polyqueue.engine.queue;

/** Notified after a queue has changed on any server, so that waiting receivers can react. */
public interface QueueListener {

    /** The definition of the queue or of one of its consumer groups has changed. */
    default void changed(Queue queue) {}

    /** The queue no longer exists. */
    default void deleted(Queue queue) {}

    /** Consumer groups were removed or purged. A purged consumer group has a new ID. */
    default void consumerGroupsReplaced(Queue before, Queue after) {}

    /** Another server may have changed queues; it is not known which ones. */
    default void someChanged() {}
}
