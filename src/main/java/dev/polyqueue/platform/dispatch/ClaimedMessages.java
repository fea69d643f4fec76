package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.platform.http.Exchange;

/**
 * The messages in the result of a receive. Unless the client gets them, they are made visible again when the exchange
 * is over.
 */
final class ClaimedMessages {

    /** The fate of the result. */
    enum Outcome {
        /** It is sent, which can still fail. */
        SENT,
        /** The client gets an error instead. */
        WITHHELD,
        /**
         * A test simulates a response that is lost on its way. No server notices that, so the messages stay in flight.
         */
        LOST
    }

    private final Reservation memory;
    private volatile Outcome outcome = Outcome.WITHHELD;

    /** @param bytes count against the memory budget until there is a response, which then counts instead */
    ClaimedMessages(Exchange exchange, long bytes, Runnable undo) {
        this.memory = exchange.budget().reserve(bytes);
        exchange.whenClosed(() -> {
            memory.close();
            if (outcome == Outcome.WITHHELD || outcome == Outcome.SENT && !exchange.isDelivered()) {
                undo.run();
            }
        });
    }

    void settle(Outcome decided) {
        outcome = decided;
        memory.close();
    }
}
