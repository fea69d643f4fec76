package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.store.Settlement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Deletes deliveries or changes their visibility. It looks for each at the position in its receipt. If the delivery has
 * moved and the receipt is still valid, it follows {@code moved_delivery}.
 */
final class StandardSettlement {

    private static final int MAX_MOVES = 100;

    private final DeliveryRepository deliveries;
    private final List<Settlement> settlements;
    private final Archiving archiving;
    private final Map<Settlement, Settled> results = new IdentityHashMap<>();

    StandardSettlement(DeliveryRepository deliveries, List<Settlement> settlements, Archiving archiving) {
        this.deliveries = deliveries;
        this.settlements = settlements;
        this.archiving = archiving;
    }

    List<Settled> run() {
        settle(settlements.stream().filter(each -> !each.deletes()).toList());
        settle(settlements.stream().filter(Settlement::deletes).toList());
        return settlements.stream()
                .map(each -> results.getOrDefault(each, Settled.GONE))
                .toList();
    }

    /** Looks up the current key of each settlement's delivery. */
    private Collection<DeliveryKey> locate(Collection<Settlement> wanted) {
        return deliveries
                .locate(wanted.stream().map(StandardSettlement::keyInReceipt).toList())
                .values();
    }

    /** Settlements of the same delivery run one after another, so that each sees the result of the previous one. */
    private void settle(List<Settlement> sameKind) {
        List<Settlement> remaining =
                sameKind.stream().filter(each -> !hasExpired(each)).toList();
        while (!remaining.isEmpty()) {
            Map<DeliveryId, Settlement> first = new HashMap<>();
            List<Settlement> later = new ArrayList<>();
            for (Settlement each : remaining) {
                if (first.putIfAbsent(DeliveryId.of(each.receipt()), each) != null) {
                    later.add(each);
                }
            }
            settleDistinct(first);
            remaining = later;
        }
    }

    private static boolean hasExpired(Settlement settlement) {
        return settlement.needsInFlight() && settlement.isPastReceipt();
    }

    /** Settles distinct deliveries. Follows those that others keep moving, until each is settled or gone. */
    private void settleDistinct(Map<DeliveryId, Settlement> open) {
        Set<DeliveryKey> tried = new HashSet<>();
        List<DeliveryKey> keys =
                open.values().stream().map(StandardSettlement::keyInReceipt).toList();
        for (int moves = 0; !keys.isEmpty(); moves++) {
            if (moves == MAX_MOVES) {
                throw new IllegalStateException(
                        "cannot settle deliveries, because other consumers keep receiving them");
            }
            tried.addAll(keys);
            apply(keys.stream().sorted(DeliveryKey.ORDER).toList(), open);
            open.values().removeIf(each -> each.rule().needsInFlight()); // such a receipt does not follow a move
            keys = open.isEmpty()
                    ? List.of()
                    : locate(open.values()).stream()
                            .map(key -> key.withReceiveCount(requiredCount(settlementAt(key, open))))
                            .filter(key -> !tried.contains(key))
                            .toList();
        }
    }

    /** Deletes or hides the deliveries with the given keys, and removes those that it found from {@code open}. */
    private void apply(List<DeliveryKey> keys, Map<DeliveryId, Settlement> open) {
        boolean deletes = settlementAt(keys.getFirst(), open).deletes();
        Set<DeliveryId> found =
                deletes ? deliveries.delete(keys, archiving) : deliveries.hide(keys, key -> settlementAt(key, open));
        for (DeliveryId id : found) {
            Settlement done = Objects.requireNonNull(open.remove(id));
            results.put(
                    done, deletes ? Settled.DONE : Settled.moved(done.receipt().hiddenUntil(done.hiddenUntil())));
        }
    }

    private static Settlement settlementAt(DeliveryKey key, Map<DeliveryId, Settlement> open) {
        return Objects.requireNonNull(open.get(key.deliveryId()));
    }

    private static DeliveryKey keyInReceipt(Settlement settlement) {
        return DeliveryKey.of(settlement.receipt()).withReceiveCount(requiredCount(settlement));
    }

    private static int requiredCount(Settlement settlement) {
        return settlement.rule() == ReceiptRule.ANY
                ? DeliveryKey.ANY_COUNT
                : settlement.receipt().receiveCount();
    }
}
