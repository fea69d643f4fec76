package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.SharedLimit;
import java.net.URI;

/**
 * Bounds the bytes of the messages that all mappings hold. They may be held for minutes, so they are not counted in the
 * {@link MemoryBudget}, where they would throttle requests.
 *
 * <p>The mappings of a URL receive only while they hold less than is free. So an endpoint that is down or hangs takes
 * about half of what the others have left.
 */
final class EventMemory {

    /** Lets one URL fill the largest event. */
    private static final long MIN_BYTES = 16L << 20;

    private final SharedLimit limit;

    EventMemory(MemoryBudget budget) {
        this.limit = new SharedLimit(Math.max(budget.limit(), MIN_BYTES));
    }

    /** Whether the mappings of a URL may receive. How much that brings is not known beforehand. */
    synchronized boolean hasRoom(URI url) {
        return limit.allows(url.toString(), 0, false);
    }

    /** Counts messages that are already in memory, even if there is no room. */
    synchronized Reservation reserve(URI url, long bytes) {
        if (bytes == 0) {
            return () -> {};
        }
        limit.take(url.toString(), bytes);
        return () -> release(url, bytes);
    }

    private synchronized void release(URI url, long bytes) {
        limit.release(url.toString(), bytes);
    }

    /** Must be released exactly once. */
    interface Reservation {
        void release();
    }
}
