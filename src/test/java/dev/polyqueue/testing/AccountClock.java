package dev.polyqueue.testing;

import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;

/** The clock of an account, which a test can move and freeze. */
public record AccountClock(ClockRegistry clocks, String account) {

    /** Epoch milliseconds. */
    public long now() {
        return clocks.now(account);
    }

    public void advance(Duration by) {
        clocks.advance(account, by);
    }

    public void freeze() {
        clocks.freeze(account);
    }

    public void release() {
        clocks.release(account);
    }

    public void reset() {
        clocks.reset(account);
    }
}
