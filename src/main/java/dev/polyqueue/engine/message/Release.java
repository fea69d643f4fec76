package dev.polyqueue.engine.message;

import java.util.List;

/** The changes that make the messages of an undelivered response visible again, and the rule to apply them with. */
public record Release(List<VisibilityChange> changes, ReceiptRule rule) {

    /**
     * Decides whether the receive counts.
     *
     * @param rule applies if the receive counts
     * @param unsent whether it is certain that no part of the response was sent. The receive is then taken back, unless
     *     it {@linkplain Delivery#alwaysCounts always counts}
     */
    public static Release of(List<Delivery> deliveries, ReceiptRule rule, boolean unsent) {
        boolean unseen = unsent && deliveries.stream().noneMatch(Delivery::alwaysCounts);
        List<VisibilityChange> changes = deliveries.stream()
                .map(each -> unseen ? VisibilityChange.takeBack(each) : VisibilityChange.undelivered(each.receipt()))
                .toList();
        return new Release(changes, unseen ? ReceiptRule.ONCE : rule);
    }
}
