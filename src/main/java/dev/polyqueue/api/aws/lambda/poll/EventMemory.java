package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.engine.message.MemoryBudget;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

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

    private final Map<URI, Long> heldByUrl = new HashMap<>();
    private long free;

    EventMemory(MemoryBudget budget) {
        this.free = Math.max(budget.limit(), MIN_BYTES);
    }

    synchronized boolean hasRoom(URI url) {
        return heldByUrl.getOrDefault(url, 0L) < free;
    }

    /** Counts messages that are already in memory, even if there is no room. */
    Reservation reserve(URI url, long bytes) {
        add(url, bytes);
        return () -> add(url, -bytes);
    }

    private synchronized void add(URI url, long bytes) {
        free -= bytes;
        heldByUrl.merge(url, bytes, Long::sum);
        heldByUrl.remove(url, 0L);
    }

    /** Must be released exactly once. */
    interface Reservation {
        void release();
    }
}
