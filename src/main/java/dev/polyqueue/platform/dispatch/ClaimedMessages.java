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
        /** It has not been rendered. If the exchange ends now, the client has seen none of it. */
        UNSENT,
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
    private volatile Outcome outcome = Outcome.UNSENT;

    /** @param bytes count against the memory budget until there is a response, which then counts instead */
    ClaimedMessages(Exchange exchange, CallNotes notes, long bytes, MessageRelease release) {
        this.memory = exchange.budget().reserve(bytes);
        exchange.whenClosed(() -> {
            memory.close();
            if (outcome == Outcome.UNSENT) {
                release.run(notes.faultId() == null);
            } else if (outcome == Outcome.WITHHELD || outcome == Outcome.SENT && !exchange.isDelivered()) {
                release.run(false);
            }
        });
    }

    void settle(Outcome decided) {
        outcome = decided;
        memory.close();
    }
}
