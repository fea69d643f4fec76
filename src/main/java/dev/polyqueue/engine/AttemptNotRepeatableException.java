package dev.polyqueue.engine;

/** A receive cannot be repeated because some of its messages have been deleted or changed. */
public final class AttemptNotRepeatableException extends EngineException {
    public AttemptNotRepeatableException() {
        super("the receive cannot be repeated", null);
    }
}
