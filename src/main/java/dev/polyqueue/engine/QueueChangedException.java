package dev.polyqueue.engine;

/** The caller's copy of the queue is outdated: another server has changed the queue. Nothing was done. */
public final class QueueChangedException extends EngineException {
    public QueueChangedException() {
        super("the queue has changed", null);
    }
}
