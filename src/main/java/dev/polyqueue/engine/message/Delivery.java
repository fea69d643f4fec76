package dev.polyqueue.engine.message;

/**
 * A message as delivered to a consumer. A row of the table {@code delivery} is a {@code DeliveryRow} instead.
 *
 * @param receipt proof of this receive, needed to delete the message or to change its visibility
 * @param firstReceivedAt epoch milliseconds of the first receive ever
 */
public record Delivery(Message message, Receipt receipt, long firstReceivedAt) {

    /** How often the message has been received, including this time. */
    public int receiveCount() {
        return receipt.receiveCount();
    }
}
