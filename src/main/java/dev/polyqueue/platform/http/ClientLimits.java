package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import java.time.Duration;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The limits that all exchanges share. Slow senders and slow readers are counted separately, so that neither can evict
 * the other.
 */
record ClientLimits(MemoryBudget budget, RequestSlots slots, SlowClients senders, SlowClients readers) {

    /** @param timeout the time for the transfer of a whole body or response */
    static ClientLimits of(ConnectionLimits limits, Duration timeout, MemoryBudget budget) {
        return new ClientLimits(
                budget,
                new RequestSlots(limits),
                new SlowClients(limits.slowClients(), timeout, budget),
                new SlowClients(limits.slowClients(), timeout, budget));
    }

    /** Tomcat's own timeouts catch only a silent client, not one that trickles data. */
    @Scheduled(fixedDelay = 250)
    void cutOverdue() {
        senders.cutOverdue();
        readers.cutOverdue();
    }
}
