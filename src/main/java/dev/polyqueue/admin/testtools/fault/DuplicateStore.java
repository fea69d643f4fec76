package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Holds in-memory duplicates of received messages. Each is delivered once more, even if the original has been deleted
 * by then. A duplicate that nobody has received by the end of its fault is discarded.
 */
public final class DuplicateStore implements AccountState {

    /**
     * A duplicate that has not been received yet.
     *
     * @param readyAt the {@link System#nanoTime} from which it can be received
     */
    private record Waiting(Fault fault, Delivery delivery, long readyAt) {

        boolean isReady() {
            return System.nanoTime() - readyAt >= 0;
        }

        boolean isIn(int consumerGroupId, @Nullable Channel channel) {
            return delivery.receipt().consumerGroupId() == consumerGroupId
                    && (channel == null || channel.equals(delivery.message().channel()));
        }
    }

    /** Identifies one receive of a message. Unlike a receipt, it is unaffected by visibility changes. */
    private record ReceiveKey(int consumerGroupId, long id, long receivedAt) {

        static ReceiveKey of(Receipt receipt) {
            return new ReceiveKey(receipt.consumerGroupId(), receipt.id(), receipt.receivedAt());
        }
    }

    /**
     * A duplicate that was received and not yet deleted.
     *
     * @param until when its visibility timeout ends, in epoch milliseconds of the account's clock
     */
    private record InFlight(Waiting before, String account, long until) {}

    /**
     * The original delivery of a duplicated message, tracked until its consumer deletes or releases it.
     *
     * @param until as for {@link InFlight}
     * @param deletedByDuplicate whether the message is already gone because its duplicate was deleted
     */
    private record Original(String account, long until, boolean deletedByDuplicate) {}

    private final ClockRegistry clocks;
    private final List<Waiting> waiting = new CopyOnWriteArrayList<>();
    private final Map<ReceiveKey, InFlight> inFlight = new ConcurrentHashMap<>();
    private final Map<ReceiveKey, Original> originals = new ConcurrentHashMap<>();

    DuplicateStore(ClockRegistry clocks) {
        this.clocks = clocks;
    }

    boolean isEmpty() {
        return waiting.isEmpty() && inFlight.isEmpty() && originals.isEmpty();
    }

    synchronized void add(Fault fault, String account, List<Delivery> deliveries) {
        long readyAt = System.nanoTime() + fault.delay().toNanos();
        for (Delivery delivery : deliveries) {
            Receipt receipt = delivery.receipt();
            waiting.add(new Waiting(fault, delivery, readyAt));
            originals.put(ReceiveKey.of(receipt), new Original(account, receipt.visibleAt(), false));
        }
    }

    /** Stops tracking an original delivery, because its consumer is done with it. Other receipts are ignored. */
    void settle(Receipt receipt) {
        originals.remove(ReceiveKey.of(receipt));
    }

    /** Counts the deliveries that consumers hold and that the store does not know of. */
    long countInFlight(int consumerGroupId) {
        return addTo(new MessageCounts(0, 0, 0), consumerGroupId, null).inFlight()
                + countDeletedByDuplicate(consumerGroupId);
    }

    /**
     * Counts the original deliveries that consumers still work on although the message was deleted through its
     * duplicate.
     */
    public long countDeletedByDuplicate(int consumerGroupId) {
        return originals.entrySet().stream()
                .filter(each -> each.getKey().consumerGroupId == consumerGroupId && each.getValue().deletedByDuplicate)
                .count();
    }

    /** Whether a duplicate in the consumer group has not been received yet, be it ready or delayed. */
    public boolean isAnyWaiting(int consumerGroupId) {
        return waiting.stream().anyMatch(each -> each.isIn(consumerGroupId, null) && !each.fault.isOver());
    }

    /** Waiting duplicates need no reset, because they end with their faults. */
    @Override
    public synchronized void reset(Set<String> accounts) {
        inFlight.values().removeIf(each -> accounts.contains(each.account));
        originals.values().removeIf(each -> accounts.contains(each.account));
    }

    /** Takes ready duplicates for the first receiver of a claim, all from the same channel. */
    synchronized List<Delivery> take(ClaimRequest request) {
        removeOld();
        String account = request.queue().account();
        long now = clocks.now(account);
        List<Delivery> taken = new ArrayList<>();
        for (Waiting next : waiting) {
            if (taken.size() < request.limits()[0]
                    && next.isReady()
                    && next.isIn(request.consumerGroup().id(), request.channel())
                    && (taken.isEmpty() || isSameChannel(taken.getFirst(), next.delivery))) {
                Delivery again = again(next.delivery, now, now + request.visibilityTimeoutMillis());
                long until = again.receipt().visibleAt();
                inFlight.put(ReceiveKey.of(again.receipt()), new InFlight(next, account, until));
                waiting.remove(next);
                taken.add(again);
            }
        }
        return taken;
    }

    private static boolean isSameChannel(Delivery one, Delivery other) {
        return Objects.equals(one.message().channel(), other.message().channel());
    }

    /** Copies a delivery and gives the copy its own receipt, which only this class recognizes. */
    private static Delivery again(Delivery first, long now, long visibleAt) {
        Receipt receipt = first.receipt();
        Receipt own = new Receipt(
                receipt.queueId(),
                receipt.consumerGroupId(),
                receipt.bucket(),
                visibleAt,
                receipt.id(),
                receipt.receiveCount(),
                Math.max(now, receipt.receivedAt() + 1),
                receipt.sentAt(),
                receipt.messageGroup());
        return new Delivery(first.message(), own, first.firstReceivedAt(), true);
    }

    /** Maps a duplicate's receipt to the original receipt, which the store recognizes; null for any other receipt. */
    @Nullable
    Receipt first(Receipt receipt) {
        InFlight again = inFlight.get(ReceiveKey.of(receipt));
        return again == null ? null : again.before.delivery.receipt();
    }

    /** Deletes a received duplicate. False if the receipt does not belong to one. */
    boolean delete(Receipt receipt) {
        InFlight again = inFlight.remove(ReceiveKey.of(receipt));
        if (again != null) {
            originals.computeIfPresent(
                    ReceiveKey.of(again.before.delivery.receipt()),
                    (_, original) -> new Original(original.account, original.until, true));
        }
        return again != null;
    }

    /** Changes the visibility of a received duplicate. Null if the receipt does not belong to one. */
    synchronized @Nullable Settled changeVisibility(VisibilityChange change) {
        Receipt receipt = change.receipt();
        InFlight again = inFlight.remove(ReceiveKey.of(receipt));
        if (again == null) {
            return null;
        }
        long until = clocks.now(again.account) + change.timeoutMillis();
        if (change.timeoutMillis() == 0) {
            waiting.add(again.before);
        } else {
            inFlight.put(ReceiveKey.of(receipt), new InFlight(again.before, again.account, until));
        }
        return Settled.moved(receipt.hiddenUntil(until));
    }

    /** Adds the duplicates in a consumer group, or in one of its channels, to the store's message counts. */
    synchronized MessageCounts addTo(MessageCounts counts, int consumerGroupId, @Nullable Channel channel) {
        removeOld();
        List<Waiting> still = waiting.stream()
                .filter(each -> each.isIn(consumerGroupId, channel))
                .toList();
        long ready = still.stream().filter(Waiting::isReady).count();
        long received = inFlight.values().stream()
                .filter(each -> each.before.isIn(consumerGroupId, channel))
                .count();
        return new MessageCounts(
                counts.visible() + ready, counts.inFlight() + received, counts.delayed() + still.size() - ready);
    }

    private void removeOld() {
        waiting.removeIf(each -> each.fault.isOver());
        inFlight.values().removeIf(each -> each.until <= clocks.now(each.account));
        originals.values().removeIf(each -> each.until <= clocks.now(each.account));
    }
}
