package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The minute after a deletion or a purge in which SQS refuses to create or purge the queue again (contract sections
 * 2.1, 2.5). It can be disabled, because it gets in the way of tests. Each server knows only its own deletions and
 * purges.
 */
final class CoolDown {

    private static final long MILLIS = 60_000;

    private final boolean enabled;
    private final ClockRegistry clocks;
    private final Map<QueueKey, Long> ends = new ConcurrentHashMap<>();

    CoolDown(boolean enabled, ClockRegistry clocks) {
        this.enabled = enabled;
        this.clocks = clocks;
    }

    boolean isRunning(QueueKey key) {
        Long end = ends.get(key);
        return end != null && clocks.now(key.account()) < end;
    }

    void start(QueueKey key) {
        if (enabled) {
            ends.keySet().removeIf(other -> !isRunning(other));
            ends.put(key, clocks.now(key.account()) + MILLIS);
        }
    }

    void clear() {
        ends.clear();
    }

    void forget(String account) {
        ends.keySet().removeIf(key -> key.account().equals(account));
    }
}
