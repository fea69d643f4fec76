package dev.polyqueue.engine.queue;

/** Called after every change of a queue, on this node or another, so that waiting receivers can react to the change. */
public interface QueueListener {

    /** The definition of the queue or of one of its consumer groups has changed. */
    default void changed(Queue queue) {}

    /** The queue no longer exists. */
    default void deleted(Queue queue) {}

    /** Consumer groups were removed, or purged, which gives them new ids. */
    default void consumerGroupsReplaced(Queue before, Queue after) {}

    /** Other nodes have changed queues; it is not known which. */
    default void someChanged() {}
}
