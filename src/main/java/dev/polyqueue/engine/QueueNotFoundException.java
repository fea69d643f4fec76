package dev.polyqueue.engine;

/** The queue does not exist, or was deleted while the call ran. */
public final class QueueNotFoundException extends EngineException {
    public QueueNotFoundException() {
        super("the queue does not exist", null);
    }
}
