package dev.polyqueue.engine.message.receiver;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Release;
import dev.polyqueue.engine.message.TimeoutGuard;
import dev.polyqueue.engine.message.receiver.WaitList.Claim;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Gives the messages that a {@link WaitList} has claimed to its receivers, or makes them visible again. */
final class Handover {

    private static final FailureLog failures = new FailureLog(Handover.class);

    private final WaitList.Key key;
    private final WaitList.Context context;
    private final Supplier<Queue> queue;
    private final Clock clock;

    /** Shared by all receivers, because one may be overdue before its third claim. Only the running claim uses it. */
    final TimeoutGuard guard = new TimeoutGuard();

    /** Only the running claim replaces it. */
    private volatile CompletableFuture<?> handedOut = CompletableFuture.completedFuture(null);

    Handover(WaitList.Key key, WaitList.Context context, Supplier<Queue> queue, Clock clock) {
        this.key = key;
        this.context = context;
        this.queue = queue;
        this.clock = clock;
    }

    /** Completes when the receivers that have left the list to wait for a confirmation have their answers. */
    CompletableFuture<?> handedOut() {
        return handedOut;
    }

    /** Reports the deliveries that are in time to observers. Called in commit order, before the claim ends. */
    void report(Claim committed, ClaimResult result) {
        List<List<Delivery>> deliveries = result.deliveriesByReceiver();
        for (int i = 0; i < deliveries.size(); i++) {
            if (!deliveries.get(i).isEmpty()) {
                Receiver receiver = committed.receivers().get(i);
                receiver.unreported = isLate(committed, receiver, deliveries.get(i));
                if (!receiver.unreported) {
                    context.observer().received(receiver.request, deliveries.get(i));
                }
            }
        }
    }

    /** The next claim does not wait for a confirmation, so that both can share a commit. */
    void complete(Claim ended, Receiver receiver, List<Delivery> deliveries) {
        if (receiver.answer.isDone() || receiver.request.isRemembered()) {
            handOut(receiver, deliveries);
            return;
        }
        long spare = guard.spareMillis(receiver.request.visibilityTimeoutMillis(), lostMillis(ended, deliveries));
        CompletableFuture<?> confirmed = context.messageStore().confirm(queue.get(), deliveries, spare);
        if (confirmed.isDone()) {
            handOut(receiver, deliveries);
            return;
        }
        CompletableFuture<?> answered = confirmed.thenRun(() -> {
            dismissIfGivenUp(receiver, deliveries);
            handOut(receiver, deliveries);
        });
        failures.watch(answered, "Cannot respond to a receiver");
        handedOut = CompletableFuture.allOf(handedOut, answered.exceptionally(_ -> null));
    }

    static void dismissIfGivenUp(Receiver receiver, List<Delivery> deliveries) {
        if (!deliveries.getFirst().alwaysCounts() && receiver.request.caller().hasGivenUp()) {
            receiver.answer.complete(List.of());
        }
    }

    private void handOut(Receiver receiver, List<Delivery> deliveries) {
        if (!receiver.answer.complete(deliveries)) {
            release(receiver, deliveries);
        }
    }

    boolean isLate(Claim from, Receiver receiver, List<Delivery> deliveries) {
        return guard.isLate(receiver.request.visibilityTimeoutMillis(), lostMillis(from, deliveries));
    }

    /** How much of their visibility timeout a claim has taken. Moving a clock takes none, nor does a fault's delay. */
    long lostMillis(Claim from, List<Delivery> deliveries) {
        Delivery first = deliveries.getFirst();
        return first.alwaysCounts()
                ? 0
                : Math.min(
                        context.clocks().service().now() - from.realStart(),
                        clock.now() - first.receipt().receivedAt());
    }

    /** Makes messages visible again, before the list's next claim. Returns the earliest time they can return to. */
    long release(Receiver receiver, List<Delivery> deliveries) {
        Release release = Release.of(deliveries, ReceiptRule.IN_FLIGHT, true);
        boolean reported = !receiver.unreported;
        Queue from = queue.get();
        long since = release.changes().stream()
                .mapToLong(change -> change.releasedTo(from, clock.now()))
                .min()
                .orElseThrow();
        CompletableFuture<?> released = context.deliveryStore()
                .changeVisibility(from, release.changes(), release.rule(), settled -> {
                    if (reported) {
                        context.observer().visibilityChanged(from, release.changes(), settled);
                    }
                })
                .thenRun(() -> context.waker().wake(from, key.consumerGroupIn(from), since));
        failures.watch(released, "Cannot make undelivered messages visible again");
        return since;
    }
}
