package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The exchanges that wait for their client, to send a body or to read a response. Each has a deadline. If there are too
 * many, or if their responses alone exceed the memory budget, the oldest are disconnected: refusing new ones would let
 * slow clients lock out everybody else. Other uses of the budget don't count, because they end without a client's help.
 */
final class SlowClients {

    /** @param deadline in terms of {@link System#nanoTime} */
    private record Wait(long deadline, long responseBytes) {}

    private final int limit;
    private final Duration timeout;
    private final MemoryBudget budget;

    /** The oldest exchange comes first. */
    private final Map<Exchange, Wait> waits = new LinkedHashMap<>();

    private long unreadBytes;

    /** @param timeout the time for the transfer of a whole body or response */
    SlowClients(int limit, Duration timeout, MemoryBudget budget) {
        this.limit = limit;
        this.timeout = timeout;
        this.budget = budget;
    }

    /**
     * Has no effect on an exchange that is waiting already.
     *
     * @param responseBytes the size of the response that stays in memory until the client has read it, or 0
     */
    void add(Exchange exchange, long responseBytes) {
        add(exchange, responseBytes, timeout);
    }

    void add(Exchange exchange, long responseBytes, Duration maxWait) {
        List<Exchange> evicted = new ArrayList<>(0);
        synchronized (this) {
            if (waits.containsKey(exchange)) {
                return;
            }
            unreadBytes += responseBytes;
            var oldestFirst = waits.entrySet().iterator();
            while (oldestFirst.hasNext() && (waits.size() >= limit || unreadBytes > budget.limit())) {
                var oldest = oldestFirst.next();
                if (waits.size() >= limit || oldest.getValue().responseBytes > 0) {
                    evicted.add(oldest.getKey());
                    unreadBytes -= oldest.getValue().responseBytes;
                    oldestFirst.remove();
                }
            }
            waits.put(exchange, new Wait(System.nanoTime() + maxWait.toNanos(), responseBytes));
        }
        evicted.forEach(Exchange::cut);
    }

    synchronized void remove(Exchange exchange) {
        Wait ended = waits.remove(exchange);
        if (ended != null) {
            unreadBytes -= ended.responseBytes;
        }
    }

    void cutOverdue() {
        long now = System.nanoTime();
        List<Exchange> overdue;
        synchronized (this) {
            overdue = waits.entrySet().stream()
                    .filter(waiting -> now - waiting.getValue().deadline >= 0)
                    .map(Map.Entry::getKey)
                    .toList();
            overdue.forEach(this::remove);
        }
        overdue.forEach(Exchange::cut);
    }
}
