package dev.polyqueue.engine.message;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a caller wait until the receivers of a consumer group have the messages that are visible now, which may take
 * several claims. The lock of {@link ConsumerGroupReceivers} guards it.
 */
final class ClaimBarrier {

    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    private static final class Waiter {

        private final CompletableFuture<?> served = new CompletableFuture<>();
        /** An upper bound: each claim serves at least the receiver that has waited longest. */
        private int claimsLeft;

        private boolean begun;

        Waiter(int receivers) {
            this.claimsLeft = receivers;
        }
    }

    private final List<Waiter> waiters = new ArrayList<>(0);
    /** The number of claims whose messages are being delivered. */
    private int delivering;

    /**
     * Completes when claims that begin after this call have served every receiver that can be served.
     *
     * @param receivers the number of receivers that are waiting now
     */
    CompletableFuture<?> await(int receivers) {
        if (receivers == 0 && delivering == 0) {
            return DONE;
        }
        Waiter waiter = new Waiter(receivers);
        waiters.add(waiter);
        return waiter.served;
    }

    /** Must be called when a claim begins. */
    void begin() {
        waiters.forEach(waiter -> waiter.begun = true);
    }

    /**
     * Must be called when a claim has ended, before its messages are delivered.
     *
     * @param full whether the claim may have left visible messages behind
     * @param followed whether another claim follows
     */
    void end(boolean full, boolean followed) {
        delivering++;
        for (Waiter waiter : waiters) {
            if (!followed || waiter.begun && !full) {
                waiter.claimsLeft = 0;
            } else if (waiter.begun) {
                waiter.claimsLeft--;
            }
        }
    }

    /** Must be called when the messages of a claim are delivered. */
    void delivered() {
        delivering--;
        complete();
    }

    /** Must be called when claiming stops without a result, because it failed or no receiver is left. */
    void stop() {
        waiters.forEach(waiter -> waiter.claimsLeft = 0);
        complete();
    }

    private void complete() {
        if (delivering == 0 && !waiters.isEmpty()) {
            // Completes on another thread, because this one holds the lock.
            waiters.stream()
                    .filter(waiter -> waiter.claimsLeft <= 0)
                    .forEach(waiter -> waiter.served.completeAsync(() -> null));
            waiters.removeIf(waiter -> waiter.claimsLeft <= 0);
        }
    }
}
