package dev.polyqueue.engine;

/** Too many calls are already waiting, or their messages use up the memory budget. Nothing was done. */
public final class OverloadedException extends EngineException {
    public OverloadedException() {
        super("too many requests are waiting", null);
    }
}
