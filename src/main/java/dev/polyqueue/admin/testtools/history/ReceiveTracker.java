package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows each receive until its consumer deletes or releases the message, and notices a consumer that comes too late.
 * A receipt alone cannot show that, because it knows nothing of extensions, releases or earlier deletes.
 */
final class ReceiveTracker {

    /** Beyond this number, the receives that were heard of longest ago are forgotten. They take up to 6 MB. */
    private static final int MAX_RECEIVES = 32_768;

    /** @param reason a sentence with both figures, without its final period */
    record Late(long messageId, String reason) {}

    /**
     * Identifies one receive of a message. Unlike a receipt, it is unaffected by visibility changes.
     *
     * @param id in a FIFO queue, the sequence number, which is unique only within its message group
     */
    private record Key(int consumerGroupId, @Nullable String messageGroup, long id, long receivedAt, int receiveCount) {

        Key(Receipt receipt) {
            this(
                    receipt.consumerGroupId(),
                    receipt.messageGroup(),
                    receipt.id(),
                    receipt.receivedAt(),
                    receipt.receiveCount());
        }
    }

    /**
     * The current visibility timeout of a receive.
     *
     * @param until when it ends, in epoch milliseconds of the account's clock
     * @param clock how the account's clock was set when it began
     * @param startNanos the {@link System#nanoTime} at which it began
     * @param isReported whether a late extension has been reported already
     */
    private record Timeout(
            long messageId, long until, boolean isChanged, Object clock, long startNanos, boolean isReported) {

        Timeout reported() {
            return new Timeout(messageId, until, isChanged, clock, startNanos, true);
        }
    }

    private final ClockRegistry clocks;
    private final BiPredicate<String, Long> faultSince;
    private final SequencedMap<Key, Timeout> open = new LinkedHashMap<>();

    /** @param faultSince whether a fault has interfered with an account since a {@link System#nanoTime} */
    ReceiveTracker(ClockRegistry clocks, BiPredicate<String, Long> faultSince) {
        this.clocks = clocks;
        this.faultSince = faultSince;
    }

    synchronized void received(String account, List<Delivery> deliveries) {
        for (Delivery delivery : deliveries) {
            Receipt receipt = delivery.receipt();
            if (receipt.visibleAt() > receipt.receivedAt()) {
                start(account, receipt, delivery.message().id(), false);
            }
        }
    }

    private void start(String account, Receipt receipt, long messageId, boolean isChanged) {
        open.put(
                new Key(receipt),
                new Timeout(
                        messageId, receipt.visibleAt(), isChanged, clocks.setting(account), System.nanoTime(), false));
        if (open.size() > MAX_RECEIVES) {
            open.pollFirstEntry();
        }
    }

    /** Ends a receive, even if the delete was refused. Returns null unless it was late. */
    synchronized @Nullable Late deleted(String account, Receipt receipt, Settled result, long now) {
        Timeout timeout = open.get(new Key(receipt));
        if (timeout == null) {
            return null;
        }
        Late late = late("delete it", account, receipt, timeout, result, now);
        boolean mayTryNewerReceipt = result.outcome() != Settled.Outcome.DONE && receipt.visibleAt() != timeout.until;
        if (late != null || !mayTryNewerReceipt) {
            forget(receipt);
        }
        return late;
    }

    synchronized void forget(Receipt receipt) {
        open.remove(new Key(receipt));
    }

    /** Returns null unless the extension was late. */
    synchronized @Nullable Late extended(String account, Receipt receipt, Settled result, long now) {
        Timeout timeout = open.get(new Key(receipt));
        if (timeout == null) {
            return null;
        }
        Late late = timeout.isReported ? null : late("keep it hidden", account, receipt, timeout, result, now);
        Receipt renewed = result.receipt();
        if (renewed != null) {
            open.remove(new Key(receipt)); // so that it moves to the end
            start(account, renewed, timeout.messageId, true);
        } else if (late != null) {
            open.put(new Key(receipt), timeout.reported());
        }
        return late;
    }

    synchronized void purged(int consumerGroupId, Set<Long> messageIds) {
        open.entrySet()
                .removeIf(receive -> receive.getKey().consumerGroupId == consumerGroupId
                        && messageIds.contains(receive.getValue().messageId));
    }

    private @Nullable Late late(
            String action, String account, Receipt receipt, Timeout timeout, Settled result, long now) {
        // The row knows of extensions through other servers, but is not asked about a shortened timeout
        boolean rowIsInTime =
                result.outcome() == Settled.Outcome.DONE && !result.late() && timeout.until >= receipt.visibleAt();
        if (now < timeout.until || rowIsInTime) {
            return null;
        }
        long taken = now - receipt.receivedAt();
        long allowed = timeout.until - receipt.receivedAt();
        String excuse = !clocks.setting(account).equals(timeout.clock)
                ? MessageEvent.CLOCK_MOVED
                : faultSince.test(account, timeout.startNanos) ? MessageEvent.FAULT_INJECTED : "";
        return new Late(timeout.messageId, FailureTexts.late(action, taken, allowed, timeout.isChanged) + excuse);
    }
}
