package dev.polyqueue.engine.time;

import dev.polyqueue.engine.time.ClockRegistry.Times;
import java.util.function.Predicate;

/** Keeps a server from expiring or hiding anything by a moved clock that another server has reset. */
public interface ClockGuard {

    /**
     * Updates the matching accounts' clocks if another server has changed them, and keeps all servers from setting them
     * back until the caller's transaction ends. Read the time afterwards. It runs no statement for real-time clocks.
     *
     * <p>A transaction on a Citus worker cannot hold the clocks, so it must call this again after it has read messages.
     */
    void hold(Predicate<String> accounts);

    /** Like {@link #hold}. Returns false if a clock was set back since the given times were read. */
    default boolean holdAt(ClockRegistry clocks, Times times, Predicate<String> accounts) {
        hold(accounts);
        return times.own().keySet().stream().noneMatch(account -> clocks.now(account) < times.of(account));
    }
}
