package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.admin.testtools.fault.Fault.Effect;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.DeliveryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reorders messages: claims the next message, but delivers it only after the one behind it. Meanwhile the message is in
 * flight, so nobody else gets it, and it becomes visible again if this server stops.
 */
final class LateMessages {

    /**
     * The visibility timeout of a message that is held back: the longest delay, plus time for the next receive to
     * arrive.
     */
    private static final Duration HIDDEN = FaultRequest.MAX_DELAY.plusMinutes(5);

    /** How long to wait for a second message if the queue has only one. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private static final Executor SOON = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    /**
     * A message that is held back.
     *
     * @param readyAt the {@link System#nanoTime} from which it can be delivered
     */
    private record Late(Delivery delivery, long readyAt) {

        boolean fits(ClaimRequest request) {
            return delivery.receipt().consumerGroupId()
                            == request.consumerGroup().id()
                    && (request.channel() == null
                            || request.channel().equals(delivery.message().channel()))
                    && System.nanoTime() - readyAt >= 0;
        }

        boolean isVisibleAgain() {
            return System.nanoTime() - readyAt >= HIDDEN.toNanos();
        }
    }

    private final DeliveryStore store;
    private final FaultRegistry faults;
    private final Wakeup wakeup;
    private final List<Late> late = new CopyOnWriteArrayList<>();

    /** Wakes the receivers of a request's consumer group after a delay. */
    @FunctionalInterface
    interface Wakeup {
        void wake(ClaimRequest request, Duration delay);
    }

    LateMessages(DeliveryStore store, FaultRegistry faults, Wakeup wakeup) {
        this.store = store;
        this.faults = faults;
        this.wakeup = wakeup;
    }

    boolean isEmpty() {
        return late.isEmpty();
    }

    /**
     * Counts a consumer group's messages that are held back: they are in flight, but no consumer has them.
     *
     * @param now the account's time, in epoch milliseconds
     */
    long count(int consumerGroupId, long now) {
        return late.stream()
                .map(held -> held.delivery.receipt())
                .filter(receipt -> receipt.consumerGroupId() == consumerGroupId && receipt.visibleAt() > now)
                .count();
    }

    /** Claims messages of a standard queue, and returns one list for each receiver. */
    CompletableFuture<List<List<Delivery>>> claim(ClaimRequest request) {
        late.removeIf(Late::isVisibleAgain); // also cleans up after reset or deleted queues
        for (Late next : late) {
            if (next.fits(request) && late.remove(next)) {
                return deliver(next.delivery, request);
            }
        }
        return faults.mayHit(Effect.REORDER, request) ? reorder(request) : claimNow(request);
    }

    private CompletableFuture<List<List<Delivery>>> claimNow(ClaimRequest request) {
        // Reports nothing, because no client has received the messages yet.
        return store.claim(request.queue(), request.consumerGroup(), () -> request, _ -> {})
                .thenApply(ClaimResult::deliveriesByReceiver);
    }

    private CompletableFuture<List<List<Delivery>>> reorder(ClaimRequest request) {
        return claimNow(first(request)).thenCompose(deliveriesByReceiver -> {
            if (deliveriesByReceiver.isEmpty()) {
                return CompletableFuture.completedFuture(
                        deliveriesByReceiver); // the claim stopped early; the next one continues
            }
            if (isEmpty(deliveriesByReceiver)) {
                return CompletableFuture.completedFuture(
                        ClaimResult.empty(request).deliveriesByReceiver());
            }
            Delivery first = deliveriesByReceiver.getFirst().getFirst();
            Fault fault = faults.hit(Effect.REORDER, request);
            if (fault == null) {
                return deliver(first, request);
            }
            Late held = hold(first, request, fault.delay());
            if (!fault.delay().isZero()) {
                return claimNow(request).thenApply(others -> overtake(fault, others));
            }
            return claimNext(request, System.nanoTime()).thenCompose(others -> {
                if (isEmpty(others) && late.remove(held)) {
                    fault.undoHit();
                    return deliver(first, request);
                }
                return CompletableFuture.completedFuture(overtake(fault, others));
            });
        });
    }

    private List<List<Delivery>> overtake(Fault fault, List<List<Delivery>> deliveriesByReceiver) {
        List<List<Delivery>> result = new ArrayList<>(deliveriesByReceiver);
        List<Delivery> first = faults.delivered(fault, result.isEmpty() ? List.of() : result.getFirst());
        if (!first.isEmpty()) {
            result.set(0, first);
        }
        return result;
    }

    private static ClaimRequest first(ClaimRequest request) {
        return new ClaimRequest(
                request.queue(),
                request.consumerGroup(),
                request.channel(),
                request.onlyNew(),
                new int[] {1},
                request.consumers().subList(0, 1),
                request.maxBytes(),
                HIDDEN.toMillis(),
                request.visibleSince(),
                ClaimRequest.ANY_RECEIVES);
    }

    private static boolean isEmpty(List<List<Delivery>> deliveriesByReceiver) {
        return deliveriesByReceiver.stream().allMatch(List::isEmpty);
    }

    /**
     * Claims the next messages. If there are none, retries for a short time, because the consumer may be faster than
     * the sender.
     */
    private CompletableFuture<List<List<Delivery>>> claimNext(ClaimRequest request, long since) {
        return claimNow(request)
                .thenCompose(deliveriesByReceiver ->
                        !isEmpty(deliveriesByReceiver) || System.nanoTime() - since >= MAX_WAIT.toNanos()
                                ? CompletableFuture.completedFuture(deliveriesByReceiver)
                                : CompletableFuture.supplyAsync(() -> claimNext(request.since(0), since), SOON)
                                        .thenCompose(next -> next));
    }

    private Late hold(Delivery delivery, ClaimRequest request, Duration delay) {
        Late held = new Late(delivery, System.nanoTime() + delay.toNanos());
        late.add(held);
        wakeup.wake(request, delay);
        return held;
    }

    /** Delivers a held-back message to the first receiver, with a full visibility timeout. */
    private CompletableFuture<List<List<Delivery>>> deliver(Delivery held, ClaimRequest request) {
        VisibilityChange change = VisibilityChange.byServer(held.receipt(), request.visibilityTimeoutMillis());
        return store.changeVisibility(
                        request.queue(), List.of(change), ReceiptRule.IN_FLIGHT, FaultyDeliveryStore.UNREPORTED)
                .thenCompose(settled -> {
                    @Nullable Receipt receipt = settled.getFirst().receipt();
                    return receipt == null // visible again or gone: the clock was moved or the queue purged
                            ? claimNow(request)
                            : CompletableFuture.completedFuture(List.of(
                                    List.of(new Delivery(held.message(), receipt, held.firstReceivedAt(), true))));
                });
    }
}
