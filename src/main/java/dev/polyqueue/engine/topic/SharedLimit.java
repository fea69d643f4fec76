package dev.polyqueue.engine.topic;

import java.util.HashMap;
import java.util.Map;

/**
 * A limit on places or bytes of which no host can take all. A host may hold only as much as it leaves free, so the
 * first one that hangs gets half, the next one half of the rest, and so on. Not thread-safe.
 */
final class SharedLimit {

    /** Lets a host hold three quarters, so that its hanging endpoints do not shut out its working ones. */
    private static final int IDLE_ENDPOINT_FACTOR = 3;

    private final long capacity;
    private final Map<String, Long> byHost = new HashMap<>();
    private long used;

    SharedLimit(long capacity) {
        this.capacity = capacity;
    }

    /** @param idleEndpoint whether it is for an endpoint that holds nothing */
    boolean allows(String host, long amount, boolean idleEndpoint) {
        long held = byHost.getOrDefault(host, 0L);
        long free = capacity - used - counted(amount);
        return free >= 0 && (held == 0 || held + counted(amount) <= free * (idleEndpoint ? IDLE_ENDPOINT_FACTOR : 1));
    }

    void take(String host, long amount) {
        add(host, counted(amount));
    }

    void release(String host, long amount) {
        add(host, -counted(amount));
    }

    /** A very large amount counts as half of the capacity, so that it gets its turn and leaves room for others. */
    private long counted(long amount) {
        return Math.min(amount, (capacity + 1) / 2);
    }

    private void add(String host, long change) {
        used += change;
        byHost.merge(host, change, (held, more) -> held + more == 0 ? null : held + more);
    }
}
