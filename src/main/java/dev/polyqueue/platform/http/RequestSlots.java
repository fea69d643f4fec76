package dev.polyqueue.platform.http;

import java.util.concurrent.Semaphore;

/** Limits the requests that can stay open for long, so that they leave connections for the others. */
final class RequestSlots {

    private final Semaphore longPolls;
    private final Semaphore serverRequests;

    RequestSlots(ConnectionLimits limits) {
        this.longPolls = new Semaphore(limits.longPolls());
        this.serverRequests = new Semaphore(limits.serverRequests());
    }

    /** Takes a slot for a long poll until the exchange is over. */
    boolean tryLongPoll(Exchange exchange) {
        return take(longPolls, exchange);
    }

    /** Takes a slot for a request to the server's own endpoints, which may wait or stream. */
    boolean tryServerRequest(Exchange exchange) {
        return take(serverRequests, exchange);
    }

    private static boolean take(Semaphore slots, Exchange exchange) {
        boolean free = slots.tryAcquire();
        if (free) {
            exchange.whenClosed(slots::release);
        }
        return free;
    }
}
