package dev.polyqueue.junit;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Waits for an event in a queue. Events of the past count too, and the test fails if there is none when the time is over. This is
 * real time, not that of the account.
 */
public final class Await {

    private final PolyqueueTest test;
    private final String queue;

    Await(PolyqueueTest test, String queue) {
        this.test = test;
        this.queue = queue;
    }

    /** Waits until a message is sent. */
    public Awaited sent(long timeout, TimeUnit unit) {
        return event("sent", timeout, unit);
    }

    /** Waits until a message is received. */
    public Awaited received(long timeout, TimeUnit unit) {
        return event("received", timeout, unit);
    }

    /** Waits until a message is deleted. */
    public Awaited deleted(long timeout, TimeUnit unit) {
        return event("deleted", timeout, unit);
    }

    /** Waits until a message is moved from this queue to its dead-letter queue. */
    public Awaited deadLettered(long timeout, TimeUnit unit) {
        return event("deadLettered", timeout, unit);
    }

    /** Waits until a message is moved out of this dead-letter queue. */
    public Awaited redriven(long timeout, TimeUnit unit) {
        return event("redriven", timeout, unit);
    }

    /** Waits until the retention period of a message is over. */
    public Awaited expired(long timeout, TimeUnit unit) {
        return event("expired", timeout, unit);
    }

    /** Waits until a message is purged. */
    public Awaited purged(long timeout, TimeUnit unit) {
        return event("purged", timeout, unit);
    }

    /** Waits until a consumer keeps a message hidden for longer. */
    public Awaited extended(long timeout, TimeUnit unit) {
        return event("extended", timeout, unit);
    }

    /** Waits until a consumer makes a message visible again. */
    public Awaited released(long timeout, TimeUnit unit) {
        return event("released", timeout, unit);
    }

    /** Waits until a message is sent again and ignored as a duplicate. */
    public Awaited deduplicated(long timeout, TimeUnit unit) {
        return event("deduplicated", timeout, unit);
    }

    /** Waits until a message is sent that no filter of a consumer group selects. */
    public Awaited dropped(long timeout, TimeUnit unit) {
        return event("dropped", timeout, unit);
    }

    private Awaited event(String type, long timeout, TimeUnit unit) {
        return test.waitFor(this, queue, type, Duration.of(timeout, unit.toChronoUnit()));
    }
}
