package dev.polyqueue.engine.message;

import java.util.List;

/** The changes that make the messages of an undelivered response visible again, and the rule to apply them with. */
public record Release(List<VisibilityChange> changes, ReceiptRule rule) {

    /**
     * Decides whether the receive counts.
     *
     * @param rule applies if the receive counts
     * @param unsent whether it is certain that no part of the response was sent. The receive is then taken back, unless
     *     it {@linkplain Delivery#alwaysCounts always counts} or its messages are no longer in flight
     * @param now epoch milliseconds on the account's clock
     */
    public static Release of(List<Delivery> deliveries, ReceiptRule rule, boolean unsent, long now) {
        boolean unseen = unsent
                && deliveries.stream()
                        .noneMatch(each -> each.alwaysCounts() || ReceiptRule.ONCE.hasExpired(each.receipt(), now));
        List<VisibilityChange> changes = deliveries.stream()
                .map(Delivery::receipt)
                .map(receipt -> unseen ? VisibilityChange.takeBack(receipt) : new VisibilityChange(receipt, 0))
                .toList();
        return new Release(changes, unseen ? ReceiptRule.ONCE : rule);
    }
}
