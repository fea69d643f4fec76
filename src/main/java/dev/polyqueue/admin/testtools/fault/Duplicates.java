package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.time.Clocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Messages that were received and will be received once more, even if they are deleted in between. Those that nobody has received
 * again when their fault is over are forgotten.
 */
public final class Duplicates implements AccountState {

    /**
     * A message before its second receive.
     *
     * @param readyAt when it can be received, on the scale of {@link System#nanoTime}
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

    /** The second receive of a message, whatever has happened to its visibility since. */
    private record Name(int consumerGroupId, long id, long receivedAt) {

        static Name of(Receipt receipt) {
            return new Name(receipt.consumerGroupId(), receipt.id(), receipt.receivedAt());
        }
    }

    /**
     * A message after its second receive, until it is deleted.
     *
     * @param until when its visibility timeout is over, in epoch milliseconds of the account's clock
     */
    private record InFlight(Waiting before, String account, long until) {}

    /**
     * The first receive of a message, until its consumer deletes or releases it.
     *
     * @param until as for {@link InFlight}
     * @param overtaken whether the message is gone, because its duplicate was deleted
     */
    private record Original(String account, long until, boolean overtaken) {}

    private final Clocks clocks;
    private final List<Waiting> waiting = new CopyOnWriteArrayList<>();
    private final Map<Name, InFlight> inFlight = new ConcurrentHashMap<>();
    private final Map<Name, Original> originals = new ConcurrentHashMap<>();

    Duplicates(Clocks clocks) {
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
            originals.put(Name.of(receipt), new Original(account, receipt.visibleAt(), false));
        }
    }

    /** Notes that a consumer is done with a message, in case that was its first receive. */
    void settle(Receipt receipt) {
        originals.remove(Name.of(receipt));
    }

    /** Counts the deliveries that consumers hold and that the store does not know of. */
    long countInFlight(int consumerGroupId) {
        return addTo(new MessageCounts(0, 0, 0), consumerGroupId, null).inFlight() + countOvertaken(consumerGroupId);
    }

    /** How many consumers are still working on a message that was deleted through its duplicate. */
    public long countOvertaken(int consumerGroupId) {
        return originals.entrySet().stream()
                .filter(each -> each.getKey().consumerGroupId == consumerGroupId && each.getValue().overtaken)
                .count();
    }

    /** How many duplicates cannot be received yet, because their fault has a delay. */
    public long countHeldBack(int consumerGroupId) {
        return waiting.stream()
                .filter(each -> each.isIn(consumerGroupId, null) && !each.isReady() && !each.fault.isOver())
                .count();
    }

    /** Those that are waiting end with their faults. */
    @Override
    public synchronized void reset(Set<String> accounts) {
        inFlight.values().removeIf(each -> accounts.contains(each.account));
        originals.values().removeIf(each -> accounts.contains(each.account));
    }

    /** Takes the next messages for the first receiver of a claim, all from one channel. */
    synchronized List<Delivery> take(ClaimRequest request) {
        removeOld();
        String account = request.queue().account();
        long now = clocks.now(account);
        List<Delivery> taken = new ArrayList<>();
        for (Waiting next : waiting) {
            if (taken.size() < request.limits()[0]
                    && next.isReady()
                    && next.isIn(request.consumerGroup().id(), request.channel())
                    && (taken.isEmpty() || isSameChannel(taken.get(0), next.delivery))) {
                Delivery again = again(next.delivery, now, now + request.visibilityTimeoutMillis());
                long until = again.receipt().visibleAt();
                inFlight.put(Name.of(again.receipt()), new InFlight(next, account, until));
                waiting.remove(next);
                taken.add(again);
            }
        }
        return taken;
    }

    private static boolean isSameChannel(Delivery one, Delivery other) {
        return Objects.equals(one.message().channel(), other.message().channel());
    }

    /** The same delivery with a receipt of its own, which only this object knows. */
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
        return new Delivery(first.message(), own, first.firstReceivedAt());
    }

    /** The receipt of the first receive, by which the store knows the message; null if the given one is not for a second. */
    @Nullable
    Receipt first(Receipt receipt) {
        InFlight again = inFlight.get(Name.of(receipt));
        return again == null ? null : again.before.delivery.receipt();
    }

    /** Ends the second receive of a message. False if the receipt is not for one. */
    boolean delete(Receipt receipt) {
        InFlight again = inFlight.remove(Name.of(receipt));
        if (again != null) {
            originals.computeIfPresent(
                    Name.of(again.before.delivery.receipt()),
                    (name, original) -> new Original(original.account, original.until, true));
        }
        return again != null;
    }

    /** Changes the visibility of a message after its second receive. Null if the receipt is not for one. */
    synchronized @Nullable Settled hide(VisibilityChange change) {
        Receipt receipt = change.receipt();
        InFlight again = inFlight.remove(Name.of(receipt));
        if (again == null) {
            return null;
        }
        long until = clocks.now(again.account) + change.timeoutMillis();
        if (change.timeoutMillis() == 0) {
            waiting.add(again.before);
        } else {
            inFlight.put(Name.of(receipt), new InFlight(again.before, again.account, until));
        }
        return Settled.moved(receipt.hiddenUntil(until));
    }

    /** Adds the duplicates in a group, or in one of its channels, to the messages that the store has counted. */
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
