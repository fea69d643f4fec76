package dev.polyqueue.engine.time;

/** A clock that never runs backwards, unless a test resets it. */
public interface Clock {

    /** Epoch milliseconds. */
    long now();

    /**
     * Real milliseconds until the clock shows the given time: 0 if it has passed, {@link Long#MAX_VALUE} if the clock
     * is frozen.
     */
    long realMillisUntil(long time);

    /** Registers a listener that runs whenever the clock is moved, frozen or released, so that timers can be reset. */
    void onChange(Runnable listener);
}
