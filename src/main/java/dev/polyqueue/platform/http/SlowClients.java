package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The exchanges that wait for their client, to send a body or to read a response. Each has a deadline. If there are too
 * many, the oldest is disconnected: refusing new ones would let slow clients lock out everybody else.
 */
final class SlowClients {

    private final int limit;
    private final Duration timeout;
    private final MemoryBudget budget;

    /** Deadlines in terms of {@link System#nanoTime}, the oldest exchange first. */
    private final Map<Exchange, Long> deadlines = new LinkedHashMap<>();

    /** @param timeout the time for the transfer of a whole body or response */
    SlowClients(int limit, Duration timeout, MemoryBudget budget) {
        this.limit = limit;
        this.timeout = timeout;
        this.budget = budget;
    }

    /** Does not move the deadline of an exchange that is waiting already. */
    void add(Exchange exchange) {
        add(exchange, timeout);
    }

    void add(Exchange exchange, Duration maxWait) {
        Exchange oldest;
        synchronized (this) {
            if (deadlines.putIfAbsent(exchange, System.nanoTime() + maxWait.toNanos()) != null) {
                return;
            }
            oldest = deadlines.keySet().iterator().next();
            if (oldest == exchange || deadlines.size() <= limit && budget.used() <= budget.limit()) {
                return;
            }
            deadlines.remove(oldest);
        }
        oldest.cut();
    }

    synchronized void remove(Exchange exchange) {
        deadlines.remove(exchange);
    }

    void cutOverdue() {
        long now = System.nanoTime();
        List<Exchange> overdue;
        synchronized (this) {
            overdue = deadlines.entrySet().stream()
                    .filter(waiting -> now - waiting.getValue() >= 0)
                    .map(Map.Entry::getKey)
                    .toList();
            overdue.forEach(deadlines::remove);
        }
        overdue.forEach(Exchange::cut);
    }
}
