package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.admin.testtools.fault.Fault.Effect;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies duplicate and reorder faults to standard queues, whose real counterparts may duplicate or reorder messages at
 * any time. Passes everything else on to the wrapped store.
 */
final class FaultyDeliveryStore implements DeliveryStore {

    /** A callback for internal calls, whose results must not be reported as the client's. */
    static final Consumer<List<Settled>> UNREPORTED = _ -> {};

    private final DeliveryStore store;
    private final FaultRegistry faults;
    private final DuplicateStore duplicates;
    private final LateMessages late;
    private final ClockRegistry clocks;
    private final Supplier<ReceiverRegistry> receivers;

    /** @param receivers resolved lazily, because the receivers depend on this store */
    FaultyDeliveryStore(
            DeliveryStore store,
            FaultRegistry faults,
            DuplicateStore duplicates,
            ClockRegistry clocks,
            Supplier<ReceiverRegistry> receivers) {
        this.store = store;
        this.faults = faults;
        this.duplicates = duplicates;
        this.late = new LateMessages(store, faults, this::wake);
        this.clocks = clocks;
        this.receivers = receivers;
    }

    @Override
    public CompletableFuture<ClaimResult> claim(
            Queue queue,
            ConsumerGroup consumerGroup,
            Supplier<@Nullable ClaimRequest> request,
            Consumer<ClaimResult> onCommit) {
        if (mayMeetFault(queue, consumerGroup)) {
            ClaimRequest wanted = request.get();
            return wanted == null
                    ? CompletableFuture.completedFuture(ClaimResult.empty(null))
                    : claim(wanted, onCommit);
        }
        // A test may inject a fault and send a message while this claim waits for its turn
        AtomicReference<@Nullable ClaimRequest> diverted = new AtomicReference<>();
        Supplier<@Nullable ClaimRequest> unlessDiverted = () -> {
            ClaimRequest wanted = request.get();
            diverted.set(mayMeetFault(queue, consumerGroup) ? wanted : null);
            return diverted.get() == null ? wanted : null;
        };
        return store.claim(queue, consumerGroup, unlessDiverted, result -> {
                    if (diverted.get() == null) {
                        onCommit.accept(result);
                    }
                })
                .thenCompose(result -> diverted.get() instanceof ClaimRequest wanted
                        ? claim(wanted, onCommit)
                        : CompletableFuture.completedFuture(result));
    }

    private boolean mayMeetFault(Queue queue, ConsumerGroup consumerGroup) {
        return !queue.isFifo()
                && (!duplicates.isEmpty() || !late.isEmpty() || faults.mayHitMessages())
                && queue.pausedUntil(consumerGroup) <= clocks.now(queue.account());
    }

    private CompletableFuture<ClaimResult> claim(ClaimRequest wanted, Consumer<ClaimResult> onCommit) {
        return claim(wanted).thenApply(deliveriesByReceiver -> {
            ClaimResult result = ClaimResult.of(deliveriesByReceiver);
            onCommit.accept(result);
            return result;
        });
    }

    private CompletableFuture<List<List<Delivery>>> claim(ClaimRequest request) {
        List<Delivery> again = duplicates.take(request);
        return again.isEmpty()
                ? late.claim(request)
                        .thenApply(claimed -> claimed.stream()
                                .map(each -> repeat(each, request))
                                .toList())
                : CompletableFuture.completedFuture(List.of(again));
    }

    /**
     * Records duplicates of the claimed messages if a fault hits. Must be called before anyone can delete the messages.
     */
    private List<Delivery> repeat(List<Delivery> deliveries, ClaimRequest request) {
        Fault fault = deliveries.isEmpty() ? null : faults.hit(Effect.DUPLICATE, request);
        if (fault == null) {
            return deliveries;
        }
        duplicates.add(fault, request.queue().account(), deliveries);
        wake(request, fault.delay());
        return faults.delivered(fault, deliveries);
    }

    /** Wakes the waiting receivers after a delay, so that they get the messages that were held back. */
    private void wake(ClaimRequest request, Duration delay) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> receivers.get().wake(request.queue(), request.consumerGroup(), Long.MAX_VALUE));
    }

    /** Deleting a duplicate also deletes the original, and succeeds even if the original is gone. */
    @Override
    public CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, Consumer<List<Settled>> onCommit) {
        if (!duplicates.isEmpty()) {
            receipts.forEach(duplicates::settle);
        }
        Predicate<Receipt> isValid = validity(queue, rule);
        List<Receipt> first = duplicates.isEmpty()
                ? List.of()
                : receipts.stream()
                        .filter(isValid)
                        .map(duplicates::first)
                        .filter(Objects::nonNull)
                        .toList();
        if (first.isEmpty()) {
            return store.delete(queue, receipts, rule, onCommit);
        }
        return store.delete(queue, receipts, rule, UNREPORTED)
                .thenCombine(store.delete(queue, first, ReceiptRule.ANY, UNREPORTED), (settled, _) -> {
                    List<Settled> all = IntStream.range(0, receipts.size())
                            .mapToObj(i -> isValid.test(receipts.get(i)) && duplicates.delete(receipts.get(i))
                                    ? Settled.DONE
                                    : settled.get(i))
                            .toList();
                    onCommit.accept(all);
                    return all;
                });
    }

    @Override
    public List<MessageCounts> count(Queue queue, List<ConsumerGroup> consumerGroups, @Nullable Channel channel) {
        List<MessageCounts> counts = store.count(queue, consumerGroups, channel);
        return duplicates.isEmpty()
                ? counts
                : IntStream.range(0, counts.size())
                        .mapToObj(i -> duplicates.addTo(
                                counts.get(i), consumerGroups.get(i).id(), channel))
                        .toList();
    }

    @Override
    public List<MessageCounts> countQueues(List<Queue> queues) {
        Iterator<MessageCounts> counts = store.countQueues(queues).iterator();
        return queues.stream()
                .map(queue -> duplicates.addTo(counts.next(), queue.primary().id(), null))
                .toList();
    }

    @Override
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, Consumer<List<Settled>> onCommit) {
        if (duplicates.isEmpty()) {
            return store.changeVisibility(queue, changes, rule, onCommit);
        }
        changes.stream()
                .filter(change -> change.timeoutMillis() == 0)
                .forEach(change -> duplicates.settle(change.receipt()));
        Predicate<Receipt> isValid = validity(queue, rule);
        List<Optional<Settled>> again = changes.stream()
                .map(change -> Optional.of(change)
                        .filter(each -> isValid.test(each.receipt()))
                        .map(duplicates::changeVisibility))
                .toList();
        List<VisibilityChange> others = IntStream.range(0, changes.size())
                .filter(i -> again.get(i).isEmpty())
                .mapToObj(changes::get)
                .toList();
        if (others.isEmpty()) {
            List<Settled> all = merge(again, List.of());
            onCommit.accept(all);
            return CompletableFuture.completedFuture(all);
        }
        // Reported from the store's callback, or a claim in the same commit would report a released message first.
        return store.changeVisibility(queue, others, rule, settled -> onCommit.accept(merge(again, settled)))
                .thenApply(settled -> merge(again, settled));
    }

    /** A duplicate's receipt expires like any other. The store then refuses it. */
    private Predicate<Receipt> validity(Queue queue, ReceiptRule rule) {
        long now = clocks.now(queue.account());
        return receipt -> !rule.hasExpired(receipt, now);
    }

    /** Fills the gaps in the duplicates' results with the store's results, in order. */
    private static List<Settled> merge(List<Optional<Settled>> duplicated, List<Settled> stored) {
        Iterator<Settled> next = stored.iterator();
        return duplicated.stream().map(own -> own.orElseGet(next::next)).toList();
    }

    /**
     * Counts the messages that consumers hold and may still delete, including duplicates but not messages that a fault
     * holds back. A reset waits for this count to reach zero.
     */
    @Override
    public long countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        long stored = store.countInFlight(queue, consumerGroup);
        long heldBack = late.count(consumerGroup.id(), clocks.now(queue.account()));
        return Math.max(0, stored + duplicates.countInFlight(consumerGroup.id()) - heldBack);
    }
}
