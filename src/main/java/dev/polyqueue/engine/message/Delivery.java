package dev.polyqueue.engine.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message as delivered to a consumer. A row of the table {@code delivery} is a {@code DeliveryRow} instead.
 *
 * @param receipt proof of this receive, needed to delete the message or to change its visibility
 * @param firstReceivedAt epoch milliseconds of the first receive ever
 * @param alwaysCounts whether the receive counts even if its response is never sent, because it repeats an earlier
 *     attempt or an injected fault has hit it
 * @param trace null unless it comes straight from a claim
 */
public record Delivery(
        Message message,
        Receipt receipt,
        long firstReceivedAt,
        boolean alwaysCounts,
        @Nullable ClaimTrace trace) {

    public Delivery(Message message, Receipt receipt, long firstReceivedAt, boolean alwaysCounts) {
        this(message, receipt, firstReceivedAt, alwaysCounts, null);
    }

    public Delivery(Message message, Receipt receipt, long firstReceivedAt) {
        this(message, receipt, firstReceivedAt, false);
    }

    /** Copies deliveries, and sets {@link #alwaysCounts}. */
    public static List<Delivery> counted(List<Delivery> deliveries) {
        return deliveries.stream()
                .map(each -> new Delivery(each.message, each.receipt, each.firstReceivedAt, true, each.trace))
                .toList();
    }

    /** Returns a copy whose take-back also forgets the given attempt ID. */
    public Delivery inAttempt(String attemptId) {
        return trace == null
                ? this
                : new Delivery(message, receipt, firstReceivedAt, alwaysCounts, trace.inAttempt(attemptId));
    }

    /** How often the message has been received, including this time. */
    public int receiveCount() {
        return receipt.receiveCount();
    }
}
